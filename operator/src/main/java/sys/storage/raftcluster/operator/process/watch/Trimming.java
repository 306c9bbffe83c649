package sys.storage.raftcluster.operator.process.watch;

import io.fabric8.kubernetes.api.model.FieldsV1;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import java.util.List;
import sys.storage.raftcluster.api.RaftCluster;

/** Removes the managed fields of an object that is to be cached. They are most of its memory. */
public final class Trimming {

  private Trimming() {}

  /** Returns a store for an informer whose objects only its own controller reads. */
  public static <T extends HasMetadata> ItemStore<T> newStore() {
    return new BasicItemStore<>(Cache::metaNamespaceKeyFunc) {
      @Override
      public T put(String key, T object) {
        trim(object);
        return super.put(key, object);
      }
    };
  }

  /** Modifies the object. */
  public static void trim(HasMetadata object) {
    if (object instanceof RaftCluster) {
      object.getMetadata().getManagedFields().forEach(Trimming::keepOnlyMetadata);
    } else {
      object.getMetadata().setManagedFields(List.of());
    }
  }

  /** The status depends on which tools manage a RaftCluster and its annotations. */
  private static void keepOnlyMetadata(ManagedFieldsEntry entry) {
    FieldsV1 fields = entry.getFieldsV1();
    if (fields != null) {
      fields.getAdditionalProperties().keySet().removeIf(name -> !name.equals("f:metadata"));
    }
  }
}
