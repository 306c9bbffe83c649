package sys.storage.harness.linearizability.format;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import sys.storage.harness.linearizability.picture.Annotation;

/** Parses the {@code begin} and {@code end} lines of notes, which are not operations. */
final class NoteLines {

  private final Map<Long, Note> open = new LinkedHashMap<>();
  private final Set<Long> seen = new HashSet<>();
  private final List<Annotation> ended = new ArrayList<>();
  private long lastTime = Long.MIN_VALUE;

  static boolean isNote(Map<String, Object> event) {
    return "begin".equals(event.get("type")) || "end".equals(event.get("type"));
  }

  void event(Map<String, Object> event) {
    boolean begins = "begin".equals(event.get("type"));
    Set<String> unknown = new HashSet<>(event.keySet());
    unknown.removeAll(
        begins ? Set.of("time", "type", "note", "lane", "text") : Set.of("time", "type", "note"));
    if (!unknown.isEmpty()) {
      throw new IllegalArgumentException("unknown field " + unknown);
    }
    var fields = new Fields(event);
    long time = fields.number("time");
    long note = fields.number("note");
    lastTime = Math.max(lastTime, time);
    if (begins) {
      if (!seen.add(note)) {
        throw new IllegalArgumentException("note %d begins twice".formatted(note));
      }
      open.put(note, new Note(note, time, fields.text("lane"), fields.text("text")));
      return;
    }
    Note begin = open.remove(note);
    if (begin == null) {
      throw new IllegalArgumentException(
          "note %d ends, and has not begun or has ended before".formatted(note));
    }
    ended.add(new Annotation(begin.lane(), begin.time(), time, begin.text()));
  }

  /** Notes that have begun and not ended. */
  List<Note> open() {
    return List.copyOf(open.values());
  }

  /**
   * Returns all notes as annotations.
   *
   * @param end the end time of the history. A note without an end lasts at least until then
   */
  List<Annotation> annotations(long end) {
    var all = new ArrayList<>(ended);
    for (Note begin : open.values()) {
      all.add(
          new Annotation(
              begin.lane(),
              begin.time(),
              Math.max(begin.time(), Math.max(end, lastTime)),
              begin.text()));
    }
    return all;
  }
}
