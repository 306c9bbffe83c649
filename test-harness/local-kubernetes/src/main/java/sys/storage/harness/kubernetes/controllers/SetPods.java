package sys.storage.harness.kubernetes.controllers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;
import sys.storage.harness.kubernetes.api.ResourceApi;
import sys.storage.harness.kubernetes.api.ResourceApi.Part;
import sys.storage.harness.kubernetes.api.WriteOptions;
import sys.storage.harness.kubernetes.api.resource.ResourceType;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.harness.kubernetes.json.Meta;

/**
 * Which pods are a StatefulSet's. It adopts pods of its names that its selector matches and that
 * nobody controls, and lets go of those that it matches no more.
 */
final class SetPods {
  private static final WriteOptions WRITE = WriteOptions.by("kube-controller-manager");

  private final ResourceApi api;
  private final ResourceType pods;

  SetPods(ResourceApi api) {
    this.api = api;
    this.pods = api.type("pods");
  }

  /** The name of the set that a pod of this name could belong to; empty for other names. */
  static Optional<String> setOf(String podName) {
    int dash = podName.lastIndexOf('-');
    return dash > 0 && podName.substring(dash + 1).matches("[0-9]{1,9}")
        ? Optional.of(podName.substring(0, dash))
        : Optional.empty();
  }

  private static OptionalInt ordinal(ObjectNode set, ObjectNode pod) {
    String name = Meta.name(pod);
    return setOf(name).filter(Meta.name(set)::equals).isPresent()
        ? OptionalInt.of(Integer.parseInt(name.substring(name.lastIndexOf('-') + 1)))
        : OptionalInt.empty();
  }

  /** The pods of the set by their ordinals, after adoptions and releases. */
  NavigableMap<Integer, ObjectNode> of(ObjectNode set) {
    NavigableMap<Integer, ObjectNode> result = new TreeMap<>();
    for (ObjectNode pod : api.list(pods, Optional.of(Meta.namespace(set)), _ -> true).documents()) {
      boolean controlled = Meta.isControlledBy(pod, set);
      OptionalInt ordinal = ordinal(set, pod);
      if (!controlled && (Meta.controllerOf(pod).isPresent() || ordinal.isEmpty())) {
        continue;
      }
      if (ordinal.isEmpty() || !isSelected(set, pod)) {
        if (controlled) {
          changeOwners(pod, owners -> owners.removeIf(owner -> isOf(set, owner)));
        }
      } else if (controlled) {
        result.put(ordinal.getAsInt(), pod);
      } else if (!Meta.isDeleting(pod)) {
        result.put(ordinal.getAsInt(), changeOwners(pod, owners -> adopt(set, owners)));
      }
    }
    return result;
  }

  /** A reference that somebody has changed is put right: an owner stands there once. */
  private static void adopt(ObjectNode set, ArrayNode owners) {
    owners.removeIf(owner -> isOf(set, owner));
    owners.add(Meta.controllerReference(set));
  }

  private static boolean isOf(ObjectNode set, JsonNode owner) {
    return Json.text(owner, "uid").equals(Meta.uid(set));
  }

  private static boolean isSelected(ObjectNode set, ObjectNode pod) {
    return Meta.labels(pod)
        .entrySet()
        .containsAll(Meta.strings(Json.at(set, "spec", "selector", "matchLabels")).entrySet());
  }

  private ObjectNode changeOwners(ObjectNode pod, Consumer<ArrayNode> change) {
    return api.modify(
        pods,
        Meta.namespace(pod),
        Meta.name(pod),
        Part.MAIN,
        object -> {
          ArrayNode owners = Json.list(Json.child(object, "metadata"), "ownerReferences");
          change.accept(owners);
          if (owners.isEmpty()) {
            Json.child(object, "metadata").remove(List.of("ownerReferences"));
          }
          return object;
        },
        WRITE);
  }
}
