package sys.storage.harness.linearizability.format;

import java.util.List;
import sys.storage.harness.linearizability.history.History;
import sys.storage.harness.linearizability.picture.Annotation;

/**
 * The contents of a JSON lines file.
 *
 * @param annotations the events that are not operations, such as faults
 */
public record Recording<I, O>(History<I, O> history, List<Annotation> annotations) {

  public Recording {
    annotations = List.copyOf(annotations);
  }
}
