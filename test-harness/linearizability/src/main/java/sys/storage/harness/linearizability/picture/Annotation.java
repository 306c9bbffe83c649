package sys.storage.harness.linearizability.picture;

/**
 * An interval to draw next to the operations, such as a leadership, a term, a configuration or a
 * fault.
 *
 * @param lane the row in which the annotation is drawn
 * @param start the start time, on the history's clock
 * @param end the end time, which must not be before the start
 */
public record Annotation(String lane, long start, long end, String text) {

  public Annotation {
    if (end < start) {
      throw new IllegalArgumentException(
          "annotation %s of lane %s ends at %d, before its start at %d"
              .formatted(text, lane, end, start));
    }
  }
}
