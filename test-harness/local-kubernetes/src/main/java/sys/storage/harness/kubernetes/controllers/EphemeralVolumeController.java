package sys.storage.harness.kubernetes.controllers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.harness.kubernetes.api.ResourceApi;
import sys.storage.harness.kubernetes.api.WriteOptions;
import sys.storage.harness.kubernetes.api.resource.ResourceType;
import sys.storage.harness.kubernetes.api.store.Change;
import sys.storage.harness.kubernetes.api.store.ObjectKey;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.harness.kubernetes.json.Meta;

/**
 * Creates a claim for each ephemeral volume of a pod. The pod owns the claim. The local kubelet
 * does not wait for that claim, and gives the pod a directory of its own.
 */
public final class EphemeralVolumeController implements Controller {

  private static final WriteOptions WRITE = WriteOptions.by("kube-controller-manager");

  private final ResourceApi api;
  private final ResourceType claims;

  public EphemeralVolumeController(ResourceApi api) {
    this.api = api;
    this.claims = api.type("persistentvolumeclaims");
  }

  @Override
  public String name() {
    return "ephemeral-volume";
  }

  @Override
  public Stream<ObjectKey> affectedBy(Change change) {
    return switch (change.key().resource()) {
      case "pods" -> Stream.of(change.key());
      // The claim of an earlier pod may have blocked the name.
      case "persistentvolumeclaims" ->
          Meta.controllerOf(change.object()).stream()
              .map(pod -> api.type("pods").key(change.key().namespace(), Json.text(pod, "name")));
      default -> Stream.empty();
    };
  }

  @Override
  public Optional<Duration> reconcile(ObjectKey key) {
    api.store().get(key).filter(pod -> !Meta.isDeleting(pod)).ifPresent(this::createClaims);
    return Optional.empty();
  }

  private void createClaims(ObjectNode pod) {
    for (JsonNode volume : Json.at(pod, "spec", "volumes")) {
      String name = Meta.name(pod) + "-" + Json.text(volume, "name");
      if (Json.at(volume, "ephemeral", "volumeClaimTemplate") instanceof ObjectNode template
          && api.find(claims, Meta.namespace(pod), name).isEmpty()) {
        ObjectNode claim = template.deepCopy();
        Json.child(claim, "metadata")
            .put("name", name)
            .putArray("ownerReferences")
            .add(Meta.controllerReference(pod));
        api.create(claims, Meta.namespace(pod), claim, WRITE);
      }
    }
  }
}
