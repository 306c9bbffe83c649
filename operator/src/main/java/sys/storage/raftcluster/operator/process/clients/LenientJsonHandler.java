package sys.storage.raftcluster.operator.process.clients;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.type.LogicalType;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Treats a JSON value as missing when it does not fit the Kubernetes client's model. The API server
 * accepts any JSON in some fields where the model allows only objects, such as {@code
 * managedFields} of a pod template. One such value would prevent the operator from reading any
 * StatefulSet.
 */
final class LenientJsonHandler extends DeserializationProblemHandler {

  static ObjectMapper mapper() {
    // The API server limits the size of an object, but not the length of a key or the depth.
    var unlimited =
        StreamReadConstraints.builder()
            .maxNameLength(Integer.MAX_VALUE)
            .maxNumberLength(Integer.MAX_VALUE)
            .maxNestingDepth(Integer.MAX_VALUE)
            .build();
    var mapper = new ObjectMapper(JsonFactory.builder().streamReadConstraints(unlimited).build());
    mapper.registerModule(TolerantObjectReader.module());
    mapper.addHandler(new LenientJsonHandler());
    // Jackson does not call the problem handler for an empty string.
    mapper
        .coercionConfigFor(LogicalType.POJO)
        .setAcceptBlankAsEmpty(true)
        .setCoercion(CoercionInputShape.EmptyString, CoercionAction.AsNull);
    return mapper;
  }

  @Override
  public @Nullable Object handleMissingInstantiator(
      DeserializationContext context,
      Class<?> type,
      ValueInstantiator instantiator,
      JsonParser parser,
      String message) {
    return null;
  }

  @Override
  public @Nullable Object handleUnexpectedToken(
      DeserializationContext context,
      JavaType type,
      JsonToken token,
      JsonParser parser,
      String message)
      throws IOException {
    parser.skipChildren();
    return null;
  }
}
