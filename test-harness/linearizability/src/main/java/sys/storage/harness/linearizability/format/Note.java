package sys.storage.harness.linearizability.format;

/**
 * A {@code begin} line: the start of something that is not an operation, such as a fault.
 *
 * @param number the note's ID, which the matching {@code end} line repeats
 * @param time the start time, on the history's clock
 * @param lane the row in which the note is drawn
 */
public record Note(long number, long time, String lane, String text) {}
