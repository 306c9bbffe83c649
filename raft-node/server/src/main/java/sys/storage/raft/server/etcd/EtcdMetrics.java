package sys.storage.raft.server.etcd;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.member.NodeView;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.read.ReadableState;

/** Exports those of etcd's metrics that mean the same here, for tools that monitor etcd. */
final class EtcdMetrics {

  private final MeterRegistry registry;
  private final NodeView node;

  private EtcdMetrics(MeterRegistry registry, NodeView node) {
    this.registry = registry;
    this.node = node;
  }

  static void register(MeterRegistry registry, NodeView node, ReadableState state) {
    var metrics = new EtcdMetrics(registry, node);
    metrics.ofRaft();
    metrics.ofStore(state);
    Gauge.builder("etcd.server.version", () -> 1)
        .description("Always 1; the label is the etcd release whose API this member serves")
        .tag("server_version", MaintenanceService.PROTOCOL_VERSION)
        .register(registry);
  }

  private void ofRaft() {
    flag(
        "etcd.server.has.leader", "1 if this member knows a leader", it -> it.leader().isPresent());
    flag("etcd.server.is.leader", "1 on the leader", it -> it.role() == Role.LEADER);
    gauge(
        "etcd.server.is.learner",
        "1 if this member does not vote",
        it -> it.status().configuration().isVoter(it.self()) ? 0 : 1);
    gauge(
        "etcd.server.proposals.pending",
        "Requests without an answer",
        it -> it.load().pendingRequests());
    total(
        "etcd.server.proposals.committed", "Last committed entry", it -> it.status().commitIndex());
    total("etcd.server.proposals.applied", "Last executed entry", it -> it.status().appliedIndex());
    FunctionCounter.builder(
            "etcd.server.leader.changes.seen",
            registry.counter("raft.leader.changes"),
            it -> it.count())
        .description("Number of leader changes seen")
        .register(registry);
  }

  private void ofStore(ReadableState state) {
    total("etcd.mvcc.put", "Puts of any API that this member has executed", _ -> state.puts());
    gauge(
        "etcd.server.quota.backend.bytes",
        "Size of the state at which new data is refused",
        MemberView::memoryQuota);
    gauge(
        "etcd.mvcc.db.total.size.in.bytes",
        "Memory of keys, values and history",
        _ -> state.memoryBytes());
    gauge(
        "etcd.mvcc.db.total.size.in.use.in.bytes",
        "Memory of keys, values and history",
        _ -> state.memoryBytes());
    gauge(
        "etcd.debugging.mvcc.current.revision",
        "Newest revision",
        _ -> EtcdRevisions.toEtcd(state.revision()));
  }

  private void flag(String name, String description, Predicate<CoreStatus> holds) {
    gauge(name, description, member -> holds.test(member.status()) ? 1 : 0);
  }

  private void gauge(String name, String description, ToLongFunction<MemberView> value) {
    Gauge.builder(name, node, it -> read(it, value)).description(description).register(registry);
  }

  private void total(String name, String description, ToLongFunction<MemberView> value) {
    FunctionCounter.builder(name, node, it -> read(it, value))
        .description(description)
        .register(registry);
  }

  private static double read(NodeView node, ToLongFunction<MemberView> value) {
    return node.view().map(value::applyAsLong).orElse(0L);
  }
}
