package sys.storage.harness.kubernetes.api.schema;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cel.bundle.Cel;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelEvaluationException;
import java.util.Map;
import java.util.Objects;

/** An expression of a ValidatingAdmissionPolicy about an object that is to be deleted. */
public final class DeletionRule {

  private static final Cel ENVIRONMENT =
      CelLibrary.environment().addVar("oldObject", SimpleType.DYN).build();

  private DeletionRule() {}

  /** Whether the object may be deleted; not when the expression is wrong. */
  public static boolean allows(String expression, JsonNode object, Schema schema) {
    try {
      Object value = Objects.requireNonNull(CelValues.of(object, schema));
      return Boolean.TRUE.equals(
          ENVIRONMENT
              .createProgram(ENVIRONMENT.compile(expression).getAst())
              .eval(Map.of("oldObject", value)));
    } catch (CelValidationException | CelEvaluationException e) {
      return false;
    }
  }
}
