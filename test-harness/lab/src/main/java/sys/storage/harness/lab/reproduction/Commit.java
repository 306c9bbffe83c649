package sys.storage.harness.lab.reproduction;

import java.util.List;

/**
 * An entry that some members consider committed.
 *
 * @param value a description of the entry's content
 * @param members the members that have the entry
 */
record Commit(long index, long term, String value, List<String> members) {

  Commit {
    members = List.copyOf(members);
  }

  @Override
  public String toString() {
    return "index %d, term %d: %s, on %s".formatted(index, term, value, String.join(", ", members));
  }
}
