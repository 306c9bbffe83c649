package sys.storage.raft.tools.move;

import com.google.common.collect.Iterables;
import com.google.protobuf.MessageLite;
import io.grpc.Channel;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import sys.storage.raft.etcd.api.CompactionRequest;
import sys.storage.raft.etcd.api.CompactionResponse;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.server.etcd.EtcdRequests;

/** The load, which knows nothing of the move, and the checks of what it has seen. */
final class Clients implements Closeable {
  /** What the load's own compactions leave, so that a comparison has time to finish. */
  private static final long KEPT_REVISIONS = 150;

  final Endpoints endpoints;
  final Leases leases;
  private final Site site;
  final Accounts accounts;
  private final EventLog events = new EventLog();
  private final RecordedCalls calls = new RecordedCalls(events);
  private final EtcdRequests requests;
  private final Loops writers;
  private final Loops observers;

  /** The highest compaction that may have taken effect. */
  private final AtomicLong compacted = new AtomicLong(1);

  private volatile boolean compacts = true;

  Clients(Site site) {
    this.site = site;
    endpoints = new Endpoints(site);
    leases = new Leases(endpoints);
    accounts = new Accounts(endpoints);
    requests = new EtcdRequests(site.plan.random("requests"), "random/");
    writers = new Loops(site.journal);
    observers = new Loops(site.journal);
  }

  void start() {
    put("first");
    if (site.plan.secure()) {
      accounts.enable();
    }
    leases.takeLock();
    observers.repeat("holder", 500, leases::renewLock);
    observers.repeat("watch", 50, () -> endpoints.stream(this::resumeWatch));
    startWriters();
  }

  void startWriters() {
    for (String name : List.of("alice", "bob", "carol")) {
      Random random = site.plan.random(name + events.revision());
      writers.repeat(name, 150, () -> endpoints.call(it -> calls.readAndWrite(it, name, random)));
    }
    writers.repeat("random", 30, () -> endpoints.call(this::sendRandomRequest));
    writers.repeat("expiring", 500, leases::putExpiringKeys);
    writers.repeat("rival", 300, leases::contend);
  }

  /** Returns when nothing changes the store any more, and the watch has caught up. */
  void stopWriters() {
    writers.close();
    site.journal.waitFor("the expiry of the short leases", leases::shortOnesHaveExpired);
    awaitWatch(put("last"));
  }

  void awaitWrites(int count) {
    long goal = calls.acknowledgedWrites() + count;
    site.journal.waitFor(count + " more writes", () -> calls.acknowledgedWrites() >= goal);
    site.journal.note("clients write, and the watch is at revision " + events.revision());
  }

  long put(String key) {
    return endpoints.put(key, 0);
  }

  /** Keeps the history for a client that waits, which would lose its watch on etcd too. */
  void stopCompacting() {
    compacts = false;
  }

  /** Compacts all that the watch has seen. */
  void compact() {
    long revision =
        endpoints.insist(
            "a compaction",
            channel -> {
              long seen = events.revision();
              compact(channel, seen);
              return seen;
            });
    site.journal.note("compacted at revision " + revision);
  }

  void changeUsers() {
    if (site.plan.secure()) {
      accounts.changePassword();
      site.journal.note("changed a password");
    }
  }

  /** Checks everything since the start. The writers must have stopped. */
  void verify() {
    RangeResponse all =
        endpoints.insist("all keys", it -> KVGrpc.newBlockingStub(it).range(EventLog.range("")));
    events.expect("", all.getHeader().getRevision(), all.getKvsList());
    awaitWatch(all.getHeader().getRevision());
    calls.requireLinearizable();
    events.verify();
    leases.verify();
    if (site.plan.secure()) {
      accounts.verify();
    }
    site.journal.note("verified " + summary());
  }

  /** Checks that an idle watch could resume anywhere after the last compaction. */
  void verifyOldWatch() {
    long from = compacted.get();
    List<Event> seen = events.after(from);
    long last = seen.getLast().getKv().getModRevision();
    List<Event> found =
        endpoints.insist(
            "a watch after revision " + from,
            channel -> {
              var again = new ArrayList<Event>();
              Streams.watch(channel, from + 1, last, again::addAll);
              return again;
            });
    EventLog.requireSame("a second watch", found, seen);
  }

  String summary() {
    return "%d revisions, %d recorded writes"
        .formatted(events.revision(), calls.acknowledgedWrites());
  }

  private void awaitWatch(long revision) {
    site.journal.waitFor("the watch at revision " + revision, () -> events.revision() >= revision);
  }

  private long resumeWatch(Channel channel) {
    Streams.watch(channel, events.revision() + 1, Long.MAX_VALUE, events::add);
    return events.revision();
  }

  /** The model does not know these requests, but the watch and the comparisons see their effect. */
  private MessageLite sendRandomRequest(Channel channel) {
    var keys = KVGrpc.newBlockingStub(channel);
    var lessor = LeaseGrpc.newBlockingStub(channel);
    requests.seen(events.revision());
    return switch (requests.next()) {
      case PutRequest put -> keys.put(put);
      case DeleteRangeRequest deletion -> keys.deleteRange(deletion);
      case TxnRequest txn -> keys.txn(readingNewest(txn));
      case LeaseGrantRequest grant -> lessor.leaseGrant(grant);
      case LeaseRevokeRequest revocation -> lessor.leaseRevoke(revocation);
      case CompactionRequest _ when compacts ->
          compact(channel, Math.max(1, events.revision() - KEPT_REVISIONS));
      default -> sendRandomRequest(channel); // Nothing would check the answer to a read.
    };
  }

  /**
   * If a transaction reads a revision that etcd 3.6 does not have, only the member that was called
   * refuses it, and etcd's members diverge: https://github.com/etcd-io/etcd/issues/18667. An
   * unknown sort target crashes etcd 3.5.
   */
  private static TxnRequest readingNewest(TxnRequest original) {
    TxnRequest.Builder txn = original.toBuilder();
    for (var operation :
        Iterables.concat(txn.getSuccessBuilderList(), txn.getFailureBuilderList())) {
      if (operation.hasRequestRange()) {
        operation.getRequestRangeBuilder().clearRevision().clearSortTarget().clearSortOrder();
      } else if (operation.hasRequestTxn()) {
        operation.setRequestTxn(readingNewest(operation.getRequestTxn()));
      }
    }
    return txn.build();
  }

  private CompactionResponse compact(Channel channel, long revision) {
    compacted.accumulateAndGet(revision, Math::max);
    return KVGrpc.newBlockingStub(channel)
        .compact(CompactionRequest.newBuilder().setRevision(revision).build());
  }

  @Override
  public void close() {
    writers.close();
    observers.close();
    endpoints.close();
  }
}
