package sys.storage.harness.simulation.runs.standby;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import sys.storage.raft.engine.standby.etcd.EtcdClient;
import sys.storage.raft.engine.standby.etcd.EtcdRelease;
import sys.storage.raft.etcd.api.AlarmMember;
import sys.storage.raft.etcd.api.AlarmType;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeResponse;

/** One member's calls to the {@link ModelEtcd}. They may fail, and take effect late or twice. */
class EtcdCalls implements EtcdClient {
  private static final String ENDPOINT = "http://service.example:2379";
  private static final long LEASE_WITHOUT_KEYS = 99;
  private static final String MEMBER = "http://member.example:2379";

  private final World world;
  private final ModelEtcd etcd;
  private final EtcdCopy cluster;
  private boolean ranAtLastProbe = true;

  /** Whether the calls go to the advertised URL instead of the endpoint. */
  private boolean direct;

  EtcdCalls(World world, ModelEtcd etcd, EtcdCopy cluster) {
    this.world = world;
    this.etcd = etcd;
    this.cluster = cluster;
  }

  @FunctionalInterface
  private interface Answer<T> {
    T get() throws IOException;
  }

  /**
   * Makes a call that may fail. A step makes many calls, so each one must fail less often than a
   * proposal does.
   */
  private <T> T ask(Answer<T> answer) throws IOException {
    if (!etcd.running
        || etcd.cutOff
        || (etcd.endpointMoved && !direct)
        || (world.fails() && world.draws().chance(0.2))) {
      throw new IOException("etcd does not answer");
    }
    T result = answer.get();
    world.meanwhile();
    return result;
  }

  private void change(Runnable effect) throws IOException {
    world.deliver(ask(world::fate), effect);
  }

  boolean ranAtLastProbe() {
    return ranAtLastProbe;
  }

  @Override
  public List<String> endpoints() {
    return List.of(ENDPOINT);
  }

  @Override
  public Head head() throws IOException {
    return ask(() -> new Head(etcd.id, etcd.revision()));
  }

  @Override
  public EtcdClient at(String url) {
    if (url.equals(ENDPOINT)) {
      return this;
    }
    var member = new EtcdCalls(world, etcd, cluster);
    member.direct = true;
    return member;
  }

  @Override
  public void hangUp() {}

  @Override
  public List<Member> members() throws IOException {
    return ask(() -> List.of(new Member(1, List.of(MEMBER))));
  }

  @Override
  public MemberStatus status() throws IOException {
    return ask(() ->
        new MemberStatus(
            1, etcd.release, EtcdRelease.UNKNOWN, OptionalLong.of(etcd.roomBytes), false, false));
  }

  @Override
  public LogPosition logPosition() throws IOException {
    return ask(() -> new LogPosition(1, etcd.index, etcd.index));
  }

  @Override
  public boolean refusesWrites() throws IOException {
    return ask(etcd::refusesWrites);
  }

  @Override
  public Snapshot snapshot() throws IOException {
    byte[] body = ask(etcd::snapshot);
    return new Snapshot(body.length, new ByteArrayInputStream(body));
  }

  @Override
  public Watch watch(long revision) {
    return new Watch() {
      private long next = revision;

      @Override
      public List<Revision> next(Duration wait) throws IOException {
        return ask(this::take);
      }

      private List<Revision> take() throws Compacted {
        requireHistory(next - 1);
        var taken = new ArrayList<Revision>();
        for (int left = world.draws().below(8); left > 0 && next <= etcd.revision(); left--) {
          taken.add(
              new Revision(
                  next, etcd.eventsOf(next).stream().map(cluster::perhapsDamaged).toList()));
          next++;
        }
        return taken;
      }

      @Override
      public void close() {}
    };
  }

  private void requireHistory(long revision) throws Compacted {
    if (revision < etcd.compacted) {
      throw new Compacted("revision %d is compacted".formatted(revision));
    }
  }

  /** The model's keys fit into one page, so each request is for all of them. */
  @Override
  public RangeResponse range(RangeRequest request) throws IOException {
    long revision = request.getRevision() == 0 ? etcd.revision() : request.getRevision();
    requireHistory(revision);
    return ask(() -> RangeResponse.newBuilder().addAllKvs(etcd.keysAt(revision)).build());
  }

  @Override
  public Set<Long> leaseIds() throws IOException {
    return ask(() -> new TreeSet<>(etcd.leases.keySet()));
  }

  @Override
  public List<Lease> leases(Collection<Long> ids) throws IOException {
    return ask(() ->
        etcd.leases.entrySet().stream()
            .filter(it -> ids.contains(it.getKey()))
            .map(it -> new Lease(it.getKey(), it.getValue(), 1))
            .toList());
  }

  @Override
  public AuthState authState() throws IOException {
    return ask(() -> new AuthState(true, OptionalLong.of(etcd.authRevision)));
  }

  @Override
  public Users users() throws IOException {
    var all = new Users(new TreeMap<>(), new TreeMap<>());
    ask(etcd::accounts).users().forEach((name, user) -> all.users().put(name, user.roles()));
    return all;
  }

  @Override
  public List<AlarmMember> alarms() throws IOException {
    return ask(() ->
        etcd.alarms.stream()
            .map(id -> AlarmMember.newBuilder().setAlarm(AlarmType.CORRUPT).setMemberID(id).build())
            .toList());
  }

  @Override
  public void raiseAlarm(long memberId) throws IOException {
    boolean opensHole =
        etcd.release.alarmOpensAccounts()
            || (etcd.release.obeysOnlyLatestAlarm() && etcd.roomBytes == 0);
    world.require(
        !opensHole || cluster.riskAccepted,
        "AlarmsOpenNoHole",
        () ->
            "a member raises an alarm in etcd "
                + etcd.release
                + ", and nobody has accepted the risk");
    if (etcd.acceptsWrites()) {
      // At the last moment, a client grants a lease, or grants its ID again with another TTL.
      etcd.leases.put(LEASE_WITHOUT_KEYS, world.draws().between(5, 100));
    }
    change(() -> etcd.raise(memberId));
  }

  @Override
  public void disarm(long memberId) throws IOException {
    world.require(
        memberId != EtcdMoveRun.FOREIGN_ALARM,
        "ForeignAlarmsStay",
        () -> "a member disarms an alarm that etcd has raised");
    change(() -> {
      if (etcd.alarms.remove(memberId)) {
        cluster.checkThatEtcdIsStopped();
      }
    });
  }

  @Override
  public List<Probe> probe(List<String> urls, Duration timeout) {
    ranAtLastProbe = etcd.running;
    List<Probe> probes =
        urls.stream().map(url -> new Probe(url, outcomeAt(url), OptionalLong.empty(), "")).toList();
    world.meanwhile();
    return probes;
  }

  private Probe.Outcome outcomeAt(String url) {
    if (url.equals(ENDPOINT) && etcd.endpointMoved) {
      return Probe.Outcome.REPLACED;
    }
    if (etcd.cutOff) {
      return Probe.Outcome.TIMED_OUT;
    }
    if (etcd.running) {
      return Probe.Outcome.ANSWERED;
    }
    return world.fails() ? Probe.Outcome.TIMED_OUT : Probe.Outcome.REFUSED;
  }
}
