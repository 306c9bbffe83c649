package sys.storage.raftcluster.operator.edits;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import sys.storage.harness.kubernetes.api.ApiError;
import sys.storage.harness.kubernetes.api.ResourceApi;
import sys.storage.harness.kubernetes.api.WriteOptions;
import sys.storage.harness.kubernetes.api.resource.ResourceTypes;
import sys.storage.harness.kubernetes.api.store.Change;
import sys.storage.harness.kubernetes.api.store.ObjectKey;
import sys.storage.harness.kubernetes.api.store.ObjectStore;
import sys.storage.harness.kubernetes.api.store.Subscription;
import sys.storage.harness.kubernetes.controllers.ClaimController;
import sys.storage.harness.kubernetes.controllers.Controller;
import sys.storage.harness.kubernetes.controllers.DisruptionController;
import sys.storage.harness.kubernetes.controllers.EphemeralVolumeController;
import sys.storage.harness.kubernetes.controllers.GarbageCollector;
import sys.storage.harness.kubernetes.controllers.StatefulSetController;
import sys.storage.harness.kubernetes.json.Json;

/** The embedded API server with its controllers, which work when they are told to. */
final class ControlPlane {

  private static final int HISTORY = 10;
  private static final int ENOUGH = 1_000;

  final ResourceApi api;
  private final List<Controller> controllers;
  private final Subscription changes;

  /**
   * @param types what it serves
   * @param volumes directory for the volumes, which stay empty
   */
  ControlPlane(ResourceTypes types, Path volumes) {
    api = new ResourceApi(new ObjectStore(HISTORY), types);
    changes = api.store().subscribe(_ -> true);
    controllers =
        List.of(
            new GarbageCollector(api),
            new ClaimController(api, volumes),
            new EphemeralVolumeController(api),
            new StatefulSetController(api),
            new DisruptionController(api));
    WriteOptions write = WriteOptions.by("setup");
    ObjectNode namespace = Json.object();
    namespace.putObject("metadata").put("name", "default");
    api.create(api.type("namespaces"), "", namespace, write);
    ObjectNode storage =
        Json.object().put("provisioner", "local/directory").put("allowVolumeExpansion", true);
    Json.child(storage, "metadata")
        .put("name", "standard")
        .putObject("annotations")
        .put("storageclass.kubernetes.io/is-default-class", "true");
    api.create(api.type("storageclasses"), "", storage, write);
    ObjectNode other =
        Json.object().put("provisioner", "local/directory").put("allowVolumeExpansion", true);
    Json.child(other, "metadata").put("name", "fast");
    api.create(api.type("storageclasses"), "", other, write);
  }

  private record Due(Controller controller, ObjectKey key) {}

  /** Controllers follow every change, and the changes that they make. */
  void settle() throws InterruptedException {
    for (int i = 0; i < ENOUGH; i++) {
      Set<Due> due = new LinkedHashSet<>();
      Optional<Change> change = changes.next(Duration.ZERO);
      while (change.isPresent()) {
        Change seen = change.get();
        for (Controller controller : controllers) {
          controller.affectedBy(seen).forEach(key -> due.add(new Due(controller, key)));
        }
        change = changes.next(Duration.ZERO);
      }
      if (due.isEmpty()) {
        return;
      }
      due.forEach(ControlPlane::reconcile);
    }
    throw new IllegalStateException("the controllers of Kubernetes find no end");
  }

  private static void reconcile(Due due) {
    try {
      due.controller.reconcile(due.key);
    } catch (ApiError _) {
      // Deleted or changed meanwhile: that change brings the controller here again.
    }
  }
}
