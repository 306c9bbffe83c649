package sys.storage.raftcluster.operator.edits;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import sys.storage.harness.kubernetes.api.ResourceApi;
import sys.storage.harness.kubernetes.api.ResourceApi.Part;
import sys.storage.harness.kubernetes.api.WriteOptions;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.harness.kubernetes.json.Meta;
import sys.storage.raftcluster.operator.workload.Names;

/**
 * What others have added to the pods, or to the template that pods are made from, and the operator
 * leaves to them: a finalizer, for which a pod waits or is not even made, a node selector, and
 * containers.
 */
final class Additions {

  private static final WriteOptions USER = WriteOptions.by("user");

  private final ResourceApi api;

  Additions(ResourceApi api) {
    this.api = api;
  }

  /** What finalizers keep from happening, in the words of operator and API server. */
  Set<String> obstacles() {
    var all = new TreeSet<String>();
    for (ObjectNode pod : objects("pods")) {
      if (Meta.isDeleting(pod) && !names(pod).isEmpty()) {
        all.add("the finalizer " + String.join(", ", names(pod)) + " blocks its removal");
      }
    }
    for (ObjectNode set : objects("statefulsets")) {
      for (String name : names(set.path("spec").path("template"))) {
        if (!name.contains("/")) {
          all.add("name is neither a standard finalizer name nor is it fully qualified");
        }
      }
    }
    return all;
  }

  /** A person takes them away again. */
  void remove() {
    change("pods", pod -> Json.child(pod, "metadata").remove("finalizers"));
    change(
        "statefulsets",
        set -> {
          ObjectNode template = Json.child(set, "spec", "template");
          Json.child(template, "metadata").remove("finalizers");
          Json.child(template, "spec").remove("nodeSelector");
          Json.child(template, "spec")
              .withArray("containers")
              .removeIf(it -> !Json.text(it, "name").equals(Names.CONTAINER));
        });
  }

  private void change(String plural, Consumer<ObjectNode> change) {
    for (ObjectNode found : objects(plural)) {
      api.modify(
          api.type(plural),
          "default",
          Meta.name(found),
          Part.MAIN,
          object -> {
            change.accept(object);
            return object;
          },
          USER);
    }
  }

  private List<ObjectNode> objects(String plural) {
    return api.list(api.type(plural), Optional.of("default"), _ -> true).documents();
  }

  private static List<String> names(JsonNode object) {
    return Json.stream(Json.at(object, "metadata", "finalizers")).map(JsonNode::asText).toList();
  }
}
