package sys.storage.raftcluster.operator.edits;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import sys.storage.harness.kubernetes.api.ApiError;
import sys.storage.harness.kubernetes.api.DeleteOptions;
import sys.storage.harness.kubernetes.api.ResourceApi;
import sys.storage.harness.kubernetes.api.ResourceApi.Part;
import sys.storage.harness.kubernetes.api.WriteOptions;
import sys.storage.harness.kubernetes.api.resource.ResourceType;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.harness.kubernetes.json.Meta;
import sys.storage.raftcluster.operator.model.Members;

/** People and programs that change, delete and replace the objects of a cluster. */
final class OtherWriters {

  private static final List<String> KINDS =
      List.of(
          "statefulsets",
          "services",
          "poddisruptionbudgets",
          "pods",
          "persistentvolumeclaims",
          "secrets");
  private static final WriteOptions WRITE = WriteOptions.by("somebody");

  private final ResourceApi api;
  private final Members members;
  private final SplittableRandom random;

  OtherWriters(ResourceApi api, Members members, SplittableRandom random) {
    this.api = api;
    this.members = members;
    this.random = random;
  }

  /**
   * Does something to one object.
   *
   * @return what, for people; empty when the API server refused it
   */
  Optional<String> touch() {
    ResourceType type = api.type(KINDS.get(random.nextInt(KINDS.size())));
    List<ObjectNode> objects =
        api.list(type, Optional.of("default"), object -> !Meta.isDeleting(object)).documents();
    if (objects.isEmpty()) {
      return Optional.empty();
    }
    ObjectNode object = objects.get(random.nextInt(objects.size()));
    String name = type.kind() + " " + Meta.name(object);
    try {
      return random.nextInt(5) == 0 ? delete(type, object, name) : edit(type, object, name);
    } catch (ApiError _) {
      return Optional.empty();
    }
  }

  private Optional<String> edit(ResourceType type, ObjectNode object, String name) {
    ObjectNode copy = object.deepCopy();
    String what = Mutation.apply(copy, type.schema(), random);
    boolean collected = what.startsWith("metadata.ownerReferences");
    if (collected && type.kind().equals("PersistentVolumeClaim") && !mayLose(object)) {
      return Optional.empty(); // An owner that is not there is the end of an object.
    }
    api.update(type, "default", Meta.name(object), Part.MAIN, copy, WRITE);
    return Optional.of(name + ": " + what);
  }

  private Optional<String> delete(ResourceType type, ObjectNode object, String name) {
    if (type.kind().equals("PersistentVolumeClaim") && !mayLose(object)) {
      return Optional.empty();
    }
    boolean orphans = random.nextInt(3) == 0;
    DeleteOptions options =
        orphans
            ? DeleteOptions.parse(Json.object(), Optional.of("Orphan"), Optional.empty(), false)
            : DeleteOptions.PLAIN;
    api.delete(type, "default", Meta.name(object), options);
    return Optional.of(name + " deleted" + (orphans ? ", what it owns is left" : ""));
  }

  /** Whether a claim may be lost: no operator can mend the loss of a majority of the disks. */
  private boolean mayLose(ObjectNode claim) {
    String name = Meta.name(claim);
    boolean another =
        api.list(api.type("persistentvolumeclaims"), Optional.of("default"), Meta::isDeleting)
            .documents()
            .isEmpty();
    return another && members.canSpare(Integer.parseInt(name.substring(name.lastIndexOf('-') + 1)));
  }
}
