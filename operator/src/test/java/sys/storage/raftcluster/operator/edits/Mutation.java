package sys.storage.raftcluster.operator.edits;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import sys.storage.harness.kubernetes.api.schema.Schema;

/** Changes one field of an object somewhere, to a value that its schema allows. */
final class Mutation {

  private static final List<String> TEXTS =
      List.of(
          "",
          "x",
          "demo",
          "default",
          "100m",
          "1Gi",
          "Never",
          "Always",
          "None",
          "ClusterIP",
          "example.com/policy");
  private static final int DEPTH = 6;

  private final SplittableRandom random;
  private final StringBuilder path = new StringBuilder();

  private Mutation(SplittableRandom random) {
    this.random = random;
  }

  /**
   * Changes the object.
   *
   * @param schema of the object
   * @return what was done, for people
   */
  static String apply(ObjectNode object, Schema schema, SplittableRandom random) {
    var mutation = new Mutation(random);
    boolean metadata = random.nextInt(3) == 0;
    if (metadata) {
      String field = mutation.any(List.of("labels", "annotations", "ownerReferences"));
      mutation.path.append("metadata.").append(field);
      ObjectNode parent = object.withObjectProperty("metadata");
      mutation.change(parent, field, schema.field("metadata").field(field), 0);
    } else {
      mutation.path.append("spec");
      mutation.change(object, "spec", schema.field("spec"), 0);
    }
    return mutation.path.toString();
  }

  private <T> T any(List<T> list) {
    return list.get(random.nextInt(list.size()));
  }

  /** Goes down to a field, or changes it here. */
  private void change(ObjectNode parent, String field, Schema schema, int depth) {
    JsonNode value = parent.path(field);
    boolean isSpec = field.equals("spec") && depth == 0;
    if (value instanceof ObjectNode object && (isSpec || random.nextInt(8) > 0)) {
      List<String> names = new ArrayList<>();
      object.fieldNames().forEachRemaining(names::add);
      if (names.isEmpty() || random.nextInt(3) == 0) {
        names = new ArrayList<>(schema.properties().keySet());
        if (names.isEmpty()) {
          names.add("storage.sys/other");
        }
      }
      String name = any(names);
      path.append('.').append(name);
      change(object, name, schema.field(name), depth + 1);
    } else if (value instanceof ArrayNode list && !list.isEmpty() && random.nextInt(8) > 0) {
      changeItem(list, schema, depth);
    } else if (!isSpec && value.isValueNode() && random.nextInt(3) == 0) {
      path.append(" removed");
      parent.remove(field);
    } else {
      JsonNode made = random(schema, depth);
      path.append(" = ").append(made);
      parent.set(field, made);
    }
  }

  private void changeItem(ArrayNode list, Schema schema, int depth) {
    int index = random.nextInt(list.size());
    path.append('[').append(index).append(']');
    if (random.nextInt(4) == 0) {
      path.append(" removed");
      list.remove(index);
    } else if (random.nextInt(4) == 0) {
      JsonNode made = random(schema.item(), depth);
      path.append(" before it ").append(made);
      list.insert(index, made);
    } else if (list.get(index) instanceof ObjectNode item) {
      List<String> names = new ArrayList<>();
      item.fieldNames().forEachRemaining(names::add);
      String name = names.isEmpty() ? "name" : any(names);
      path.append('.').append(name);
      change(item, name, schema.item().field(name), depth + 1);
    } else {
      JsonNode made = random(schema.item(), depth);
      path.append(" = ").append(made);
      list.set(index, made);
    }
  }

  private JsonNode random(Schema schema, int depth) {
    var factory = JsonNodeFactory.instance;
    return switch (schema.type()) {
      case "integer", "number" -> factory.numberNode(any(List.of(0, 1, 2, 3, 7, 30)));
      case "boolean" -> factory.booleanNode(random.nextBoolean());
      case "array" -> {
        ArrayNode list = factory.arrayNode();
        if (random.nextBoolean() && depth < DEPTH) {
          list.add(random(schema.item(), depth + 1));
        }
        yield list;
      }
      case "object" -> {
        ObjectNode object = factory.objectNode();
        if (depth < DEPTH) {
          schema
              .properties()
              .forEach((name, field) -> {
                if (name.equals("name") || random.nextInt(4) == 0) {
                  object.set(name, random(field, depth + 2));
                }
              });
          if (schema.additional().isPresent()) {
            object.put("storage.sys/other", any(TEXTS));
          }
        }
        yield object;
      }
      default ->
          schema.intOrString() && random.nextBoolean()
              ? factory.numberNode(random.nextInt(3))
              : factory.textNode(any(TEXTS));
    };
  }
}
