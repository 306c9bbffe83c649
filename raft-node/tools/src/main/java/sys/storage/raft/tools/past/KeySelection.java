package sys.storage.raft.tools.past;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raft.engine.admin.inspection.PastKeys;
import sys.storage.raft.etcd.api.KeyValue;

/** The prefixes and single keys that a rewind compares. They are sorted, and do not overlap. */
public record KeySelection(List<Part> parts) {

  /** A prefix, or one key if it is exact. */
  public record Part(ByteString start, boolean exact) {

    private boolean covers(ByteString key) {
      return exact ? start.equals(key) : key.startsWith(start);
    }

    /**
     * Returns the row of the preview for one of its keys: the next directory below a prefix. If a
     * prefix ends within a name, each name that continues it gets its own row.
     */
    ByteString groupOf(ByteString key) {
      if (exact) {
        int end = key.size();
        while (end > 0 && !isSeparator(key.byteAt(end - 1))) {
          end--;
        }
        return end == 0 ? key : key.substring(0, end);
      }
      for (int at = start.size(); at < key.size(); at++) {
        if (isSeparator(key.byteAt(at))) {
          return key.substring(0, at + 1);
        }
      }
      return isSeparator(start.byteAt(start.size() - 1)) ? start : key;
    }

    private static boolean isSeparator(byte character) {
      return character == '/' || character == ':';
    }
  }

  /** Receives a key with its past and present versions. */
  @FunctionalInterface
  interface Visitor {
    void visit(Part part, ByteString key, Optional<KeyValue> then, Optional<KeyValue> now)
        throws IOException;
  }

  /** Leaves out what another prefix includes. */
  public static KeySelection of(Collection<ByteString> prefixes, Collection<ByteString> keys) {
    var parts = new ArrayList<Part>();
    Stream.concat(
            prefixes.stream().map(it -> new Part(it, false)),
            keys.stream().map(it -> new Part(it, true)))
        .sorted(
            Comparator.comparing(Part::start, ByteString.unsignedLexicographicalComparator())
                .thenComparing(Part::exact))
        .forEachOrdered(part -> {
          if (parts.isEmpty() || !parts.getLast().covers(part.start())) {
            parts.add(part);
          }
        });
    return new KeySelection(parts);
  }

  /** Visits the keys in order, and returns the parts that have none at either time. */
  List<Part> walk(PastKeys past, PastKeys present, Visitor visitor)
      throws IOException, InterruptedException {
    var empty = new ArrayList<Part>();
    var oldKeys = new KeyCursor(past, ByteString.EMPTY);
    var newKeys = new KeyCursor(present, ByteString.EMPTY);
    for (Part part : parts) {
      boolean found;
      if (part.exact()) {
        Optional<KeyValue> then = oldKeys.find(part.start());
        Optional<KeyValue> now = newKeys.find(part.start());
        visitor.visit(part, part.start(), then, now);
        found = then.isPresent() || now.isPresent();
      } else {
        found =
            walk(
                part,
                new KeyCursor(past, part.start()),
                new KeyCursor(present, part.start()),
                visitor);
      }
      if (!found) {
        empty.add(part);
      }
    }
    return empty;
  }

  private static boolean walk(Part prefix, KeyCursor oldKeys, KeyCursor newKeys, Visitor visitor)
      throws IOException, InterruptedException {
    boolean found = false;
    while (oldKeys.peek().isPresent() || newKeys.peek().isPresent()) {
      ByteString key =
          Stream.concat(oldKeys.peek().stream(), newKeys.peek().stream())
              .min(ByteString.unsignedLexicographicalComparator())
              .orElseThrow();
      visitor.visit(prefix, key, oldKeys.take(key), newKeys.take(key));
      found = true;
    }
    return found;
  }
}
