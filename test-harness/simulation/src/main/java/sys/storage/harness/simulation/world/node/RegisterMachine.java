package sys.storage.harness.simulation.world.node;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.engine.state.ApplyResult;
import sys.storage.raft.engine.state.StateMachine;
import sys.storage.raft.engine.state.execution.session.Retention;
import sys.storage.raft.engine.state.execution.session.SessionTable;
import sys.storage.raft.engine.state.read.StateHash;
import sys.storage.raft.engine.storage.snapshot.SnapshotInput;

/**
 * A state machine of a few registers and the real session table. It is a hundred times cheaper than
 * the product's state machine, and follows the same rules as far as consensus is concerned.
 *
 * <p>Each write increments the revision, so executing a command twice leaves a permanent trace.
 */
public final class RegisterMachine implements StateMachine {

  public static final int KEYS = 8;

  /**
   * Has room for every client but for very few replies. Clients thus keep evicting each other's
   * replies, as thousands of clients do in a real table.
   */
  private static final Retention RETENTION = new Retention(64, 600_000, 600_000, 1_000);

  private final MemberId member;
  private final Probe probe;
  private final SessionTable sessions = new SessionTable(List.of(RETENTION));
  private final long[] values = new long[KEYS];
  private final LeaseTable leases = new LeaseTable();
  private long revision;
  private SnapshotMetadata applied = SnapshotMetadata.NONE;

  /**
   * @param probe is notified of each applied entry
   */
  RegisterMachine(MemberId member, Probe probe) {
    this.member = member;
    this.probe = probe;
  }

  @Override
  public List<ApplyResult> apply(List<Entry> entries, long maxReplyBytes) {
    return entries.stream().map(this::apply).toList();
  }

  private ApplyResult apply(Entry entry) {
    SnapshotMetadata next = applied.after(entry);
    byte[] reply =
        switch (entry.kind()) {
          case COMMAND ->
              switch (Command.decode(entry.payload())) {
                case Write write -> execute(write, entry.logTimeMillis());
                case LeaseCommand command -> leases.execute(command);
                case SilenceCommand command -> leases.execute(command);
              };
          case BLANK, CONFIGURATION, FEATURE_LEVEL -> new byte[0];
        };
    applied = next;
    probe.applied(member, entry, reply, contentHash());
    return new ApplyResult(entry.index(), entry.term(), reply);
  }

  private byte[] execute(Write write, long logTimeMillis) {
    return switch (sessions.begin(
        write.client(), write.sequence(), SessionTable.Sender.UNKNOWN, logTimeMillis)) {
      case SessionTable.Lookup.Replay(byte[] reply) -> reply;
      case SessionTable.Lookup.Forgotten _ -> new byte[0];
      case SessionTable.Lookup.Full _, SessionTable.Lookup.Refused _ ->
          throw new IllegalStateException("more clients than a run has");
      case SessionTable.Lookup.Execute() -> {
        values[write.key()] = write.value();
        byte[] reply = ByteBuffer.allocate(Long.BYTES).putLong(++revision).array();
        sessions.record(
            write.client(), write.sequence(), SessionTable.Sender.UNKNOWN, reply, logTimeMillis);
        yield reply;
      }
    };
  }

  @Override
  public Capture capture() {
    var bytes = new ByteArrayOutputStream();
    try (var out = new DataOutputStream(bytes)) {
      out.writeLong(revision);
      for (long value : values) {
        out.writeLong(value);
      }
      sessions.writeTo(out);
      leases.writeTo(out);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return new Captured(applied, bytes.toByteArray());
  }

  @Override
  public void restore(SnapshotInput snapshot) throws IOException {
    revision = snapshot.body().readLong();
    for (int key = 0; key < KEYS; key++) {
      values[key] = snapshot.body().readLong();
    }
    sessions.readFrom(snapshot.body());
    leases.readFrom(snapshot.body());
    applied = snapshot.metadata();
    probe.restored(member, applied, contentHash());
  }

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Captured(SnapshotMetadata metadata, byte[] content) implements Capture {

    @Override
    public void writeTo(DataOutputStream body) throws IOException {
      body.write(content);
    }

    @Override
    public void close() {}
  }

  /** The value that a key has. */
  public long read(int key) {
    return values[key];
  }

  LeaseTable leases() {
    return leases;
  }

  @Override
  public long appliedIndex() {
    return applied.index();
  }

  @Override
  public long revision() {
    return revision;
  }

  @Override
  public int featureLevel() {
    return FeatureLevel.HIGHEST;
  }

  @Override
  public long memoryBytes() {
    return 0;
  }

  @Override
  public StateHash hash() {
    return new StateHash(contentHash(), applied.index());
  }

  private long contentHash() {
    return Arrays.hashCode(values) * 31L + revision + leases.hash();
  }
}
