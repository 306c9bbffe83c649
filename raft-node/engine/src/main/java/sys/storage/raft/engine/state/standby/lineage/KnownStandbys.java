package sys.storage.raft.engine.state.standby.lineage;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The standbys that have contacted a primary in its epoch.
 *
 * @param terms the latest term in which each has done so, by the id of its cluster
 */
public record KnownStandbys(SortedMap<UUID, Long> terms) {

  public static final KnownStandbys NONE = new KnownStandbys(new TreeMap<>());

  /** Beyond this number, the standby that has been silent for longest is forgotten. */
  private static final int MOST = 100;

  public KnownStandbys {
    terms = Collections.unmodifiableSortedMap(new TreeMap<>(terms));
  }

  /** Records that a standby has contacted the primary. */
  public KnownStandbys calledIn(UUID standby, long term) {
    var next = new TreeMap<>(terms);
    if (next.size() == MOST && !next.containsKey(standby)) {
      next.remove(Collections.min(next.entrySet(), Map.Entry.comparingByValue()).getKey());
    }
    next.put(standby, term);
    return new KnownStandbys(next);
  }

  /** Whether a standby has contacted the primary in a term or later. */
  public boolean hasCalled(UUID standby, long term) {
    return terms.getOrDefault(standby, 0L) >= term;
  }

  /** Writes the number of standbys (1), and each one's id (16) and term (8). */
  public void writeTo(DataOutput out) throws IOException {
    out.writeByte(terms.size());
    for (Map.Entry<UUID, Long> standby : terms.entrySet()) {
      Uuids.write(standby.getKey(), out);
      out.writeLong(standby.getValue());
    }
  }

  /** Reads what {@link #writeTo} wrote. */
  public static KnownStandbys readFrom(DataInput in) throws IOException {
    var terms = new TreeMap<UUID, Long>();
    for (int left = in.readUnsignedByte(); left > 0; left--) {
      terms.put(Uuids.read(in), in.readLong());
    }
    return new KnownStandbys(terms);
  }
}
