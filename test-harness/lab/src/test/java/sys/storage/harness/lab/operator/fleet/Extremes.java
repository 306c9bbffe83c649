package sys.storage.harness.lab.operator.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Values at the ends of what a schema might admit, for each of its fields. */
final class Extremes {

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final int LONG_TEXT = 60_000;

  private Extremes() {}

  /**
   * One field with one value.
   *
   * @param sort names the sort of value, which other fields have too
   * @param tree sets only this field, and those that its parents require
   */
  record Extreme(String path, String sort, JsonNode tree) {}

  static Stream<Extreme> of(JsonNode schema, String path) {
    return switch (schema.path("type").asText()) {
      case "object" -> schema.has("properties") ? ofFields(schema, path) : ofMap(schema, path);
      case "array" ->
          of(schema.get("items"), path + "[]")
              .map(it -> new Extreme(it.path, it.sort, NODES.arrayNode().add(it.tree)));
      case "integer" -> ofNumber(schema, path);
      case "string" -> ofText(schema, path);
      case "boolean" -> Stream.of(new Extreme(path, "true", NODES.booleanNode(true)));
      default -> Stream.concat(ofNumber(schema, path), ofText(schema, path));
    };
  }

  private static Stream<Extreme> ofFields(JsonNode schema, String path) {
    return schema.get("properties").properties().stream()
        .flatMap(field ->
            of(field.getValue(), path + "." + field.getKey())
                .map(it ->
                    new Extreme(
                        it.path,
                        it.sort,
                        ((ObjectNode) least(schema)).set(field.getKey(), it.tree))));
  }

  private static Stream<Extreme> ofMap(JsonNode schema, String path) {
    JsonNode values = schema.get("additionalProperties");
    return Stream.concat(
        of(values, path + ".*")
            .map(it -> new Extreme(it.path, it.sort, NODES.objectNode().set("memory", it.tree))),
        Stream.of(
            new Extreme(path, "longkey", NODES.objectNode().put("k".repeat(LONG_TEXT), "1"))));
  }

  private static Stream<Extreme> ofNumber(JsonNode schema, String path) {
    return extremes(
        path,
        Map.of(
            "lowest", NODES.numberNode(schema.path("minimum").asLong(Long.MIN_VALUE)),
            "highest", NODES.numberNode(schema.path("maximum").asLong(Long.MAX_VALUE)),
            "beyondint", NODES.numberNode(3_000_000_000L),
            "zero", NODES.numberNode(0)));
  }

  private static Stream<Extreme> ofText(JsonNode schema, String path) {
    return extremes(
        path,
        Map.of(
            "empty", NODES.textNode(""),
            "longest", NODES.textNode("9".repeat(schema.path("maxLength").asInt(2_000))),
            "huge", NODES.textNode("9e999999999"),
            "odd", NODES.textNode("%s{\"\\\0\n/../\uD83D\uDE00")));
  }

  private static Stream<Extreme> extremes(String path, Map<String, JsonNode> values) {
    return new TreeMap<>(values)
        .entrySet().stream().map(it -> new Extreme(path, it.getKey(), it.getValue()));
  }

  /** Returns the smallest value that has all required fields. */
  static JsonNode least(JsonNode schema) {
    return switch (schema.path("type").asText()) {
      case "object" -> {
        ObjectNode object = NODES.objectNode();
        schema
            .path("required")
            .forEach(
                it -> object.set(it.asText(), least(schema.get("properties").get(it.asText()))));
        yield object;
      }
      case "array" -> NODES.arrayNode().add(least(schema.get("items")));
      default -> NODES.textNode("a");
    };
  }

  /** Returns both trees as one. Lists merge their first items, and the second tree wins. */
  static JsonNode merged(JsonNode one, JsonNode other) {
    if (one.isArray() && other.isArray()) {
      return NODES.arrayNode().add(merged(one.get(0), other.get(0)));
    }
    if (!one.isObject() || !other.isObject()) {
      return other.asText().equals("a") && !one.isMissingNode() ? one : other;
    }
    ObjectNode both = one.deepCopy();
    other
        .properties()
        .forEach(it -> both.set(it.getKey(), merged(one.path(it.getKey()), it.getValue())));
    return both;
  }
}
