import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.election.CampaignResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.LeaseOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * What the client jetcd does with a store, over gRPC: {@code jetcd-tour.java HOST}. One line for
 * each step.
 */
final class JetcdTour {

  private static final int SECONDS = 60;

  private final String prefix = "/tour/" + UUID.randomUUID() + "/";
  private final Client client;
  private final String endpoint;
  private final KV keys;

  private interface Step {
    void run() throws Exception;
  }

  private JetcdTour(Client client, String endpoint) {
    this.client = client;
    this.endpoint = endpoint;
    this.keys = client.getKVClient();
  }

  public static void main(String[] arguments) {
    String endpoint = "http://" + arguments[0] + ":2379";
    try (Client client = Client.builder().endpoints(endpoint).build()) {
      System.exit(new JetcdTour(client, endpoint).run() ? 0 : 1);
    }
  }

  private boolean run() {
    Map<String, Step> steps = new LinkedHashMap<>();
    steps.put("a_prefix_is_read_in_order", this::readPrefix);
    steps.put("a_transaction_does_one_thing_or_the_other", this::transact);
    steps.put("a_key_ends_with_its_lease", this::lease);
    steps.put("a_lock_has_one_owner", this::lock);
    steps.put("whoever_leads_may_change_the_address", this::elect);
    steps.put("a_watch_tells_what_was_and_what_is_new", this::watch);
    steps.put("members_and_versions_are_told", this::describe);
    boolean passed = true;
    for (Map.Entry<String, Step> step : steps.entrySet()) {
      try {
        step.getValue().run();
        System.out.println("passed " + step.getKey());
      } catch (Exception | AssertionError failure) {
        passed = false;
        System.out.println("failed " + step.getKey() + ": " + failure);
      }
    }
    keys.delete(bytes(""), DeleteOption.builder().isPrefix(true).build()).join();
    return passed;
  }

  private ByteSequence bytes(String name) {
    return text(prefix + name);
  }

  private static ByteSequence text(String value) {
    return ByteSequence.from(value, UTF_8);
  }

  private static <T> T done(CompletableFuture<T> future) throws Exception {
    return future.get(SECONDS, TimeUnit.SECONDS);
  }

  private static void expect(Object expected, Object found) {
    if (!expected.equals(found)) {
      throw new AssertionError("expected " + expected + " and found " + found);
    }
  }

  private List<String> values(String name, GetOption option) throws Exception {
    return done(keys.get(bytes(name), option)).getKvs().stream()
        .map(found -> found.getValue().toString())
        .toList();
  }

  private void readPrefix() throws Exception {
    for (String name : List.of("c", "b")) {
      done(keys.put(bytes("order/" + name), text(name)));
    }
    GetOption.Builder all = GetOption.builder().isPrefix(true);
    expect(List.of("b", "c"), values("order/", all.build()));
    expect(List.of("b"), values("order/", all.withLimit(1).build()));
  }

  private void transact() throws Exception {
    done(keys.put(bytes("choice"), text("1")));
    var isTwo = new Cmp(bytes("choice"), Cmp.Op.EQUAL, CmpTarget.value(text("2")));
    var answer =
        done(
            keys.txn()
                .If(isTwo)
                .Then(Op.put(bytes("chosen"), text("yes"), PutOption.DEFAULT))
                .Else(Op.put(bytes("chosen"), text("no"), PutOption.DEFAULT))
                .commit());
    expect(false, answer.isSucceeded());
    expect(List.of("no"), values("chosen", GetOption.DEFAULT));
  }

  private void lease() throws Exception {
    long lease = done(client.getLeaseClient().grant(600)).getID();
    done(keys.put(bytes("leased"), text("1"), PutOption.builder().withLeaseId(lease).build()));
    var told =
        done(
            client
                .getLeaseClient()
                .timeToLive(lease, LeaseOption.builder().withAttachedKeys().build()));
    expect(List.of(bytes("leased")), told.getKeys());
    expect(600L, done(client.getLeaseClient().keepAliveOnce(lease)).getTTL());
    done(client.getLeaseClient().revoke(lease));
    expect(List.of(), values("leased", GetOption.DEFAULT));
  }

  private void lock() throws Exception {
    long first = done(client.getLeaseClient().grant(600)).getID();
    long second = done(client.getLeaseClient().grant(600)).getID();
    ByteSequence held = done(client.getLockClient().lock(bytes("lock"), first)).getKey();
    var waiting = client.getLockClient().lock(bytes("lock"), second);
    expect(false, waiting.isDone());
    done(client.getLockClient().unlock(held));
    done(client.getLockClient().unlock(done(waiting).getKey()));
  }

  private void elect() throws Exception {
    long lease = done(client.getLeaseClient().grant(600)).getID();
    CampaignResponse won =
        done(client.getElectionClient().campaign(bytes("lead"), lease, text("one")));
    done(client.getElectionClient().campaign(bytes("lead"), lease, text("two")));
    KeyValue leader = done(client.getElectionClient().leader(bytes("lead"))).getKv();
    expect("two", leader.getValue().toString());
    done(client.getElectionClient().resign(won.getLeader()));
  }

  private void watch() throws Exception {
    BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();
    long first = done(keys.put(bytes("watched"), text("1"))).getHeader().getRevision();
    done(keys.put(bytes("watched"), text("2")));
    WatchOption option = WatchOption.builder().withRevision(first).withPrevKV(true).build();
    try (Watch.Watcher _ =
        client
            .getWatchClient()
            .watch(bytes("watched"), option, answer -> events.addAll(answer.getEvents()))) {
      expect("1", next(events).getKeyValue().getValue().toString());
      expect("1", next(events).getPrevKV().getValue().toString());
      done(keys.delete(bytes("watched")));
      expect(WatchEvent.EventType.DELETE, next(events).getEventType());
    }
  }

  private static WatchEvent next(BlockingQueue<WatchEvent> events) throws InterruptedException {
    WatchEvent event = events.poll(SECONDS, TimeUnit.SECONDS);
    if (event == null) {
      throw new AssertionError("the watch tells nothing");
    }
    return event;
  }

  private void describe() throws Exception {
    var members = done(client.getClusterClient().listMember()).getMembers();
    expect(3, members.size());
    String version = done(client.getMaintenanceClient().statusMember(endpoint)).getVersion();
    expect("3.", version.substring(0, 2));
  }
}
