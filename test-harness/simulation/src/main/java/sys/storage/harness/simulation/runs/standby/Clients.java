package sys.storage.harness.simulation.runs.standby;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.command.Command;
import sys.storage.raft.engine.state.command.Command.ClientSequence;
import sys.storage.raft.engine.state.command.CommandCodec;
import sys.storage.raft.engine.state.command.Condition;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdCommand.Kind;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.standby.lineage.StandbyCodec;
import sys.storage.raft.etcd.api.CompactionRequest;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;

/** The commands of both APIs. They reach the log of any cluster, whatever its role. */
final class Clients {

  static final List<Key> KEYS = Stream.of("a", "b", "c", "d", "e").map(Key::of).toList();

  /** The reply of a cluster that accepts no writes. */
  static final ByteBuffer READ_ONLY = ByteBuffer.wrap(StandbyCodec.readOnlyReply());

  private static final int CLIENTS = 3;
  private static final int LEASES = 2;
  private static final int RECENT = 12;

  private final Draws draws;
  private final List<Command> sent = new ArrayList<>();
  private long values;

  Clients(Draws draws) {
    this.draws = draws;
  }

  static Optional<ClientSequence> sessionOf(Entry entry) {
    return EtcdCommand.isOne(entry.payload())
        ? Optional.empty()
        : CommandCodec.decode(entry.payload()).session();
  }

  /** Appends a command to the cluster's log. */
  void send(Cluster cluster) {
    cluster.append(Entry.Kind.COMMAND, command(cluster.state().revision()));
  }

  private byte[] command(long revision) {
    return switch (draws.below(14)) {
      case 0, 1 -> EtcdCommand.encode(Kind.PUT, put().build());
      case 2 -> EtcdCommand.encode(Kind.PUT, put().setLease(lease()).build());
      case 3 ->
          EtcdCommand.encode(
              Kind.DELETE_RANGE, DeleteRangeRequest.newBuilder().setKey(etcdKey()).build());
      case 4 -> EtcdCommand.encode(Kind.TXN, putIfReadable(recent(revision)));
      case 5 ->
          EtcdCommand.encode(
              Kind.COMPACT, CompactionRequest.newBuilder().setRevision(recent(revision)).build());
      case 6 ->
          EtcdCommand.encode(
              Kind.LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(lease()).setTTL(60).build());
      case 7 ->
          EtcdCommand.encode(
              Kind.LEASE_REVOKE, LeaseRevokeRequest.newBuilder().setID(lease()).build());
      case 8, 9, 10 -> CommandCodec.encode(inSession());
      default -> CommandCodec.encode(sent.isEmpty() ? inSession() : retry());
    };
  }

  private Command inSession() {
    var session = new ClientSequence(new UUID(0, draws.below(CLIENTS)), sent.size() + 1L);
    int first = draws.below(KEYS.size());
    var put = new Operation.Put(KEYS.get(first), Value.of(value()));
    Key other = KEYS.get((first + 1) % KEYS.size());
    var command =
        draws.chance(0.7)
            ? new Command(Optional.of(session), List.of(), List.of(put))
            : new Command(
                Optional.of(session),
                List.of(new Condition.Exists(other)),
                List.of(put, new Operation.Delete(other)));
    sent.add(command);
    return command;
  }

  /** The first attempt may have gone to another cluster. */
  private Command retry() {
    return sent.get(sent.size() - 1 - draws.below(Math.min(RECENT, sent.size())));
  }

  private TxnRequest putIfReadable(long revision) {
    var past = RangeRequest.newBuilder().setKey(etcdKey()).setRevision(revision);
    return TxnRequest.newBuilder()
        .addSuccess(RequestOp.newBuilder().setRequestRange(past))
        .addSuccess(RequestOp.newBuilder().setRequestPut(put()))
        .build();
  }

  private PutRequest.Builder put() {
    return PutRequest.newBuilder().setKey(etcdKey()).setValue(ByteString.copyFromUtf8(value()));
  }

  private ByteString etcdKey() {
    return ByteString.copyFrom(draws.pick(KEYS).bytes());
  }

  private String value() {
    values++;
    return "v" + values;
  }

  private long lease() {
    return draws.between(1, LEASES);
  }

  private long recent(long revision) {
    return Math.max(1, revision + 1 - draws.below(2 * RECENT));
  }
}
