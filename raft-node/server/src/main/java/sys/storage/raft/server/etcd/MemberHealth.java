package sys.storage.raft.server.etcd;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.Status;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import sys.storage.raft.core.Role;
import sys.storage.raft.engine.admin.Alarm;
import sys.storage.raft.engine.admin.ClusterAlarms;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.member.NodeView;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.server.etcd.gateway.HealthIndicators;
import sys.storage.raft.server.etcd.rpc.CallMemory;

/** Answers etcd's health probes for this member. */
final class MemberHealth implements HealthIndicators {

  /** How long a probe waits for its read before it reports a failure. */
  private static final long READ_SECONDS = 7;

  private static final Set<Status.Code> REFUSED =
      Set.of(Status.Code.INVALID_ARGUMENT, Status.Code.PERMISSION_DENIED);

  private static final RangeRequest ONE_KEY =
      RangeRequest.newBuilder().setKey(ByteString.copyFrom(new byte[1])).setCountOnly(true).build();

  private final NodeView node;
  private final ClusterAlarms alarms;
  private final KvService keys;
  private final MemoryAccount account;

  MemberHealth(NodeView node, ClusterAlarms alarms, KvService keys, MemoryAccount account) {
    this.account = account;
    this.node = node;
    this.alarms = alarms;
    this.keys = keys;
  }

  @Override
  public Optional<String> alarm() {
    return alarms.ofThisMember().join().map(Alarm.Type::name);
  }

  @Override
  public boolean knowsLeader() {
    return node.view().flatMap(member -> member.status().leader()).isPresent();
  }

  @Override
  public boolean isLearner() {
    return node.view()
        .filter(member -> member.status().configuration().isVoter(member.self()))
        .isEmpty();
  }

  @Override
  public Optional<String> faultOfRead(boolean linearizable) {
    Optional<MemberView> member =
        node.view().filter(present -> present.status().role() != Role.RETIRED);
    if (member.isEmpty()) {
      return Optional.of("etcdserver: this node belongs to no cluster");
    }
    if (!linearizable) {
      return Optional.empty();
    }
    try (var memory = new CallMemory(account, Holder.NOBODY)) {
      memory
          .addTo(Context.current())
          .run(() -> {
            var _ = keys.range(ONE_KEY).orTimeout(READ_SECONDS, TimeUnit.SECONDS).join();
          });
      return Optional.empty();
    } catch (CompletionException e) {
      Status status = EtcdErrors.of(e).getStatus();
      // A probe has no credentials, so its read is refused if authentication is enabled. That
      // counts as healthy, because permissions are checked only after the read is confirmed.
      return REFUSED.contains(status.getCode())
          ? Optional.empty()
          : Optional.of(String.valueOf(status.getDescription()));
    }
  }
}
