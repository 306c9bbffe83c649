package sys.storage.raftcluster.operator.process.clients;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sys.storage.raftcluster.operator.process.watch.Unreadable;

/**
 * Reads any object that the API server can store. An error would end the list or the watch, and so
 * stop the operator for everybody. A field that cannot be read is left out instead, and the object
 * is marked as {@link Unreadable}.
 */
final class TolerantObjectReader extends DelegatingDeserializer {

  private static final long serialVersionUID = 1;

  /** Hashing or writing a deeper tree could overflow the stack. Kubernetes' own have about 15. */
  private static final int MOST_LEVELS = 64;

  private static final int MOST_CHARACTERS = 200;

  /** Arithmetic on 1e999999999 would take hours, and gigabytes. */
  private static final Pattern HUGE_QUANTITY =
      Pattern.compile(".{65,}|.*[eE][-+]?0*[1-9][0-9]{2}.*");

  private TolerantObjectReader(JsonDeserializer<?> plain) {
    super(plain);
  }

  static Module module() {
    return new SimpleModule("tolerant-objects")
        .setDeserializerModifier(
            new BeanDeserializerModifier() {
              private static final long serialVersionUID = 1;

              @Override
              public JsonDeserializer<?> modifyDeserializer(
                  DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> plain) {
                Class<?> type = bean.getBeanClass();
                return HasMetadata.class.isAssignableFrom(type)
                        && type != GenericKubernetesResource.class
                    ? new TolerantObjectReader(plain)
                    : plain;
              }
            });
  }

  @Override
  protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
    return new TolerantObjectReader(plain);
  }

  @Override
  public @Nullable Object deserialize(JsonParser parser, DeserializationContext context)
      throws IOException {
    if (!parser.isExpectedStartObjectToken()) {
      return super.deserialize(parser, context);
    }
    var tree = (ObjectNode) context.readTree(parser);
    // Each attempt that fails removes a field.
    while (true) {
      Optional<Flaw> flaw = flawIn(tree, "", 0);
      if (flaw.isEmpty()) {
        try (JsonParser fields = tree.traverse(parser.getCodec())) {
          fields.nextToken();
          return super.deserialize(fields, context);
        } catch (JsonProcessingException | RuntimeException e) {
          flaw = Optional.of(Flaw.of(e));
        }
      }
      leaveOut(tree, flaw.get());
    }
  }

  private record Flaw(List<String> path, String why) {

    static Flaw of(Exception error) {
      List<String> path =
          error instanceof JsonMappingException mapping
              ? mapping.getPath().stream()
                  .map(it -> Objects.requireNonNullElse(it.getFieldName(), "" + it.getIndex()))
                  .toList()
              : List.of();
      return new Flaw(
          path,
          error instanceof JsonProcessingException json
              ? String.valueOf(json.getOriginalMessage())
              : error.toString());
    }

    Flaw below(String name) {
      return new Flaw(Stream.concat(Stream.of(name), path.stream()).toList(), why);
    }
  }

  /** Finds what the classes would accept, but the operator could not work with. */
  private static Optional<Flaw> flawIn(JsonNode node, String name, int level) {
    if (level > MOST_LEVELS) {
      return Optional.of(new Flaw(List.of(), "it is nested too deeply"));
    }
    for (int i = 0; node.isArray() && i < node.size(); i++) {
      Optional<Flaw> found = flawIn(node.get(i), "", level + 1);
      if (found.isPresent()) {
        return Optional.of(found.get().below(Integer.toString(i)));
      }
    }
    for (Map.Entry<String, JsonNode> field : node.properties()) {
      Optional<Flaw> found =
          isQuantity(name, field.getKey())
                  && HUGE_QUANTITY.matcher(field.getValue().asText()).matches()
              ? Optional.of(new Flaw(List.of(), "the quantity is out of range"))
              : flawIn(field.getValue(), field.getKey(), level + 1);
      if (found.isPresent()) {
        return Optional.of(found.get().below(field.getKey()));
      }
    }
    return Optional.empty();
  }

  /** Whether the operator reads the field as a {@link Quantity}. */
  private static boolean isQuantity(String parent, String name) {
    return switch (parent) {
      case "limits", "requests", "capacity" -> true;
      case "spec", "status" -> name.equals("storageSize");
      case "resourceFieldRef" -> name.equals("divisor");
      default -> false;
    };
  }

  /**
   * Removes the whole field below spec or status, so that a thousand bad items cost one attempt.
   * The other fields stay, because a deletion must still know whether to retain the volumes.
   */
  private static void leaveOut(ObjectNode tree, Flaw flaw) throws IOException {
    List<String> path = flaw.path;
    if (path.size() > 1
        && tree.get(path.getFirst()) instanceof ObjectNode part
        && part.has(path.get(1))) {
      part.remove(path.get(1));
    } else if (!path.isEmpty()
        && !path.getFirst().equals("metadata")
        && tree.has(path.getFirst())) {
      tree.remove(path.getFirst());
    } else if (tree.size() > 1) {
      tree.retain("metadata");
    } else {
      throw new IOException("the metadata of an object cannot be read: " + flaw.why);
    }
    tree.withObjectProperty("metadata")
        .withObjectProperty("annotations")
        .putIfAbsent(
            Unreadable.MARK,
            tree.textNode(shortened(String.join(".", path)) + ": " + shortened(flaw.why)));
  }

  private static String shortened(String text) {
    return text.length() <= MOST_CHARACTERS ? text : text.substring(0, MOST_CHARACTERS) + "...";
  }
}
