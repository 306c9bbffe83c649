package sys.storage.harness.simulation.world.node;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import sys.storage.raft.engine.state.keyspace.LeaseJournal;
import sys.storage.raft.engine.state.keyspace.LeaseSilence;

/** The granted leases and the keys attached to them. */
final class LeaseTable {

  /** So small that the journal sometimes overflows between two checks of the leader. */
  private static final int JOURNAL_CAPACITY = 2;

  private final SortedMap<Long, Lease> leases = new TreeMap<>();
  private final LeaseSilence silence = new LeaseSilence();
  private LeaseJournal journal = new LeaseJournal(JOURNAL_CAPACITY);

  private record Lease(long seconds, SortedSet<Integer> keys) {}

  /** Executes a command. The reply says whether it took effect. */
  byte[] execute(LeaseCommand command) {
    boolean done =
        switch (command) {
          case LeaseCommand.Grant(long id, long seconds) ->
              leases.putIfAbsent(id, new Lease(seconds, new TreeSet<>())) == null;
          case LeaseCommand.Attach(long id, int key) -> {
            Lease lease = leases.get(id);
            yield lease != null && lease.keys().add(key);
          }
          case LeaseCommand.Revoke revoke -> {
            silence.remove(revoke.id());
            yield leases.remove(revoke.id()) != null;
          }
        };
    if (done && !(command instanceof LeaseCommand.Attach)) {
      journal.add(command.id());
    }
    return LeaseCommand.reply(done);
  }

  byte[] execute(SilenceCommand command) {
    silence.record(command.news(), leases.keySet().stream().mapToLong(Long::longValue));
    return LeaseCommand.reply(true);
  }

  LeaseSilence silence() {
    return silence;
  }

  LeaseJournal.Changes changes(LeaseJournal.Position since) {
    return journal.since(since);
  }

  boolean hasKeys(long id) {
    Lease lease = leases.get(id);
    return lease != null && !lease.keys().isEmpty();
  }

  /** A copy of each lease's TTL in seconds, by lease ID. */
  SortedMap<Long, Long> granted() {
    var granted = new TreeMap<Long, Long>();
    leases.forEach((id, lease) -> granted.put(id, lease.seconds()));
    return granted;
  }

  OptionalLong secondsOf(long id) {
    Lease lease = leases.get(id);
    return lease == null ? OptionalLong.empty() : OptionalLong.of(lease.seconds());
  }

  /** A hash of the leases, or 0 if there are none. */
  long hash() {
    return leases.hashCode() + silence.millis().mapToLong(Object::hashCode).sum();
  }

  void writeTo(DataOutputStream out) throws IOException {
    out.write(silence.encode());
    for (Map.Entry<Long, Lease> lease : leases.entrySet()) {
      out.writeByte(lease.getValue().keys().size());
      out.writeLong(lease.getKey());
      out.writeLong(lease.getValue().seconds());
      for (int key : lease.getValue().keys()) {
        out.writeInt(key);
      }
    }
  }

  /** Replaces the leases with those in the stream, which is read to its end. */
  void readFrom(DataInputStream in) throws IOException {
    silence.readFrom(in);
    leases.clear();
    journal = new LeaseJournal(JOURNAL_CAPACITY);
    for (int keys = in.read(); keys >= 0; keys = in.read()) {
      long id = in.readLong();
      var lease = new Lease(in.readLong(), new TreeSet<>());
      for (; keys > 0; keys--) {
        lease.keys().add(in.readInt());
      }
      leases.put(id, lease);
    }
  }
}
