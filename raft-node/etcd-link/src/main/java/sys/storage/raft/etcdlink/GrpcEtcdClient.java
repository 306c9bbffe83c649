package sys.storage.raft.etcdlink;

import com.google.common.collect.Iterables;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.engine.standby.PrimaryClient;
import sys.storage.raft.engine.standby.etcd.EtcdClient;
import sys.storage.raft.engine.standby.etcd.EtcdRelease;
import sys.storage.raft.etcd.api.AlarmMember;
import sys.storage.raft.etcd.api.AlarmRequest;
import sys.storage.raft.etcd.api.AlarmRequest.AlarmAction;
import sys.storage.raft.etcd.api.AlarmType;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.AuthRoleGetRequest;
import sys.storage.raft.etcd.api.AuthRoleListRequest;
import sys.storage.raft.etcd.api.AuthStatusRequest;
import sys.storage.raft.etcd.api.AuthStatusResponse;
import sys.storage.raft.etcd.api.AuthUserGetRequest;
import sys.storage.raft.etcd.api.AuthUserListRequest;
import sys.storage.raft.etcd.api.ClusterGrpc;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.LeaseLeasesRequest;
import sys.storage.raft.etcd.api.LeaseLeasesResponse;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.etcd.api.LeaseStatus;
import sys.storage.raft.etcd.api.LeaseTimeToLiveRequest;
import sys.storage.raft.etcd.api.MaintenanceGrpc;
import sys.storage.raft.etcd.api.MemberListRequest;
import sys.storage.raft.etcd.api.MemberListResponse;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.etcd.api.StatusRequest;
import sys.storage.raft.etcd.api.StatusResponse;

/** Calls an etcd cluster of release 3.4 or later over gRPC. Thread-safe. */
public final class GrpcEtcdClient implements EtcdClient, AutoCloseable {
  private static final Duration SILENCE = Duration.ofSeconds(5);
  private static final int MAX_PAGE_BYTES = 4 << 20;
  private static final int PAGE_DIVISOR = 4;
  private static final int LIMIT_OF_UNLIMITED_PAGE = 1_000;
  private static final int PARALLEL_CALLS = 64;
  private static final int LOCAL_READ_ATTEMPTS = 10;

  private final PrimaryAccess access;
  private final EtcdConnector connector;
  private final EtcdEndpoints endpoints;
  private final EtcdMetricsReader metrics;
  private final AddressProbe probes;
  private final Map<String, GrpcEtcdClient> singleUrls = new ConcurrentHashMap<>();

  /** The release of each member that has answered. */
  private final Map<Long, EtcdRelease> releases;

  private volatile OptionalLong clusterId = OptionalLong.empty();

  /**
   * Creates a client, which connects at its first call.
   *
   * @throws IOException when a certificate or the key cannot be used
   */
  public GrpcEtcdClient(PrimaryAccess access) throws IOException {
    this(access, SILENCE);
  }

  GrpcEtcdClient(PrimaryAccess access, Duration silence) throws IOException {
    this.access = access;
    this.connector = new EtcdConnector(access, silence);
    this.endpoints = new EtcdEndpoints(access.endpoints(), connector);
    this.metrics = new EtcdMetricsReader(connector.tls());
    this.probes = new AddressProbe(connector);
    this.releases = new ConcurrentHashMap<>();
  }

  private GrpcEtcdClient(GrpcEtcdClient all, String url) {
    this.access = all.access;
    this.connector = all.connector;
    this.endpoints = new EtcdEndpoints(List.of(url), connector);
    this.metrics = all.metrics;
    this.probes = all.probes;
    this.releases = all.releases;
    this.clusterId = all.clusterId;
  }

  @Override
  public EtcdClient at(String url) {
    return singleUrls.computeIfAbsent(url, _ -> new GrpcEtcdClient(this, url));
  }

  @Override
  public void hangUp() {
    singleUrls.values().forEach(it -> it.endpoints.hangUp());
    singleUrls.clear();
    probes.hangUp();
  }

  public PrimaryAccess access() {
    return access;
  }

  @Override
  public List<String> endpoints() {
    return access.endpoints();
  }

  @Override
  public Head head() throws IOException, InterruptedException {
    ResponseHeader header = endpoints.ask(EtcdConnection::catchUp);
    clusterId = OptionalLong.of(header.getClusterId());
    return new Head(header.getClusterId(), header.getRevision());
  }

  private void checkCluster(EtcdConnection etcd, ResponseHeader header)
      throws PrimaryClient.Refused {
    long expected = clusterId.orElse(header.getClusterId());
    if (header.getClusterId() != expected) {
      throw new PrimaryClient.Refused(
          "%s belongs to the etcd cluster %x, and not to %x: list only the endpoints of one cluster"
              .formatted(etcd.url(), header.getClusterId(), expected));
    }
  }

  /** Makes the calls only at a member of the right cluster that has caught up. */
  private <T> EtcdConnection.Calls<T> current(EtcdConnection.Calls<T> calls) {
    return etcd -> {
      checkCluster(etcd, etcd.catchUp());
      return calls.make(etcd);
    };
  }

  /** Makes a call linearizable that a member answers from its own state. */
  private <Q, A extends Message> A readLocalState(
      MethodDescriptor<Q, A> method, Q request, Function<A, ResponseHeader> headerOf)
      throws IOException, InterruptedException {
    return endpoints.ask(etcd -> {
      // A proxy may pass each call of one connection to another member.
      var caughtUp = new HashSet<Long>();
      for (int attempt = 0; attempt < LOCAL_READ_ATTEMPTS; attempt++) {
        caughtUp.add(etcd.catchUp().getMemberId());
        A answer = etcd.call(method, request);
        ResponseHeader header = headerOf.apply(answer);
        checkCluster(etcd, header);
        if (caughtUp.contains(header.getMemberId())) {
          return answer;
        }
      }
      throw new PrimaryClient.Refused(
          etcd.url() + " passes each call to another member: use the URLs of etcd's members");
    });
  }

  @Override
  public List<Member> members() throws IOException, InterruptedException {
    return readLocalState(
            ClusterGrpc.getMemberListMethod(),
            MemberListRequest.getDefaultInstance(),
            MemberListResponse::getHeader)
        .getMembersList()
        .stream()
        .map(member -> new Member(member.getID(), List.copyOf(member.getClientURLsList())))
        .toList();
  }

  @Override
  public MemberStatus status() throws IOException, InterruptedException {
    return endpoints.ask(this::readStatus);
  }

  private MemberStatus readStatus(EtcdConnection etcd) throws IOException, InterruptedException {
    StatusResponse status = etcd.status();
    checkCluster(etcd, status.getHeader());
    // The proxy answers this call itself, and without a header. A learner refuses it.
    boolean proxied =
        !status.getIsLearner()
            && etcd.call(ClusterGrpc.getMemberListMethod(), MemberListRequest.getDefaultInstance())
                    .getHeader()
                    .getClusterId()
                == 0;
    OptionalLong quota =
        status.getDbSizeQuota() == 0
            ? metrics.quota(etcd)
            : OptionalLong.of(status.getDbSizeQuota());
    OptionalLong room =
        quota.stream().map(it -> it < 0 ? Long.MAX_VALUE : it - status.getDbSize()).findFirst();
    return new MemberStatus(
        status.getHeader().getMemberId(),
        noteRelease(status),
        EtcdRelease.parse(status.getStorageVersion()),
        room,
        proxied,
        EtcdRelease.parse(status.getVersion()).mayServeV2() && metrics.hasV2Keys(etcd));
  }

  private EtcdRelease noteRelease(StatusResponse status) {
    EtcdRelease release = EtcdRelease.parse(status.getVersion());
    releases.put(status.getHeader().getMemberId(), release);
    return release;
  }

  /** A log entry reaches all members, so one member of such a release is enough. */
  private boolean mustAvoidLoggedReads() {
    return releases.values().stream().anyMatch(EtcdRelease::isHarmedByLoggedReads);
  }

  @Override
  public LogPosition logPosition() throws IOException, InterruptedException {
    StatusResponse status = currentStatus();
    return new LogPosition(
        status.getRaftTerm(), status.getRaftAppliedIndex(), status.getRaftIndex());
  }

  private StatusResponse currentStatus() throws IOException, InterruptedException {
    return readLocalState(
        MaintenanceGrpc.getStatusMethod(),
        StatusRequest.getDefaultInstance(),
        StatusResponse::getHeader);
  }

  @Override
  public boolean refusesWrites() throws IOException, InterruptedException {
    return endpoints.ask(
        current(etcd -> {
          try {
            // No lease has the ID 0, and NOSPACE alone would let a revocation through.
            var _ =
                etcd.call(
                    LeaseGrpc.getLeaseRevokeMethod(), LeaseRevokeRequest.getDefaultInstance());
            return false;
          } catch (CallFailure failure) {
            if (!failure.says("corrupt cluster") && !failure.says("lease not found")) {
              throw failure;
            }
            return failure.says("corrupt cluster");
          }
        }));
  }

  @Override
  public Snapshot snapshot() throws IOException, InterruptedException {
    return endpoints.stream(current(SnapshotDownload::start));
  }

  @Override
  public Watch watch(long revision) throws IOException, InterruptedException {
    return endpoints.stream(
        current(etcd -> {
          var watch = new RevisionWatch(etcd, revision);
          checkCluster(etcd, watch.header());
          return watch;
        }));
  }

  @Override
  public RangeResponse range(RangeRequest request) throws IOException, InterruptedException {
    long limit = request.getLimit();
    int maxBytes = limit == 1 ? EtcdConnection.MAX_RESPONSE_BYTES : MAX_PAGE_BYTES;
    try {
      return endpoints.ask(etcd -> {
        RangeResponse page =
            etcd.start(KVGrpc.getRangeMethod(), request, maxBytes).take(etcd.longSilence());
        checkCluster(etcd, page.getHeader());
        return page;
      });
    } catch (TooLarge e) {
      if (limit == 1) {
        throw e;
      }
      long fewer = limit <= 0 ? LIMIT_OF_UNLIMITED_PAGE : Math.ceilDiv(limit, PAGE_DIVISOR);
      return range(request.toBuilder().setLimit(fewer).build());
    }
  }

  @Override
  public Set<Long> leaseIds() throws IOException, InterruptedException {
    return readLocalState(
            LeaseGrpc.getLeaseLeasesMethod(),
            LeaseLeasesRequest.getDefaultInstance(),
            LeaseLeasesResponse::getHeader)
        .getLeasesList()
        .stream()
        .map(LeaseStatus::getID)
        .collect(Collectors.toSet());
  }

  @Override
  public List<Lease> leases(Collection<Long> ids) throws IOException, InterruptedException {
    if (ids.isEmpty()) {
      return List.of();
    }
    Function<Long, LeaseTimeToLiveRequest> request =
        id -> LeaseTimeToLiveRequest.newBuilder().setID(id).build();
    return endpoints
        .ask(current(etcd -> lookUp(etcd, LeaseGrpc.getLeaseTimeToLiveMethod(), ids, request)))
        .values()
        .stream()
        // The TTL is -1 both for an unknown lease and for one that expired a second ago.
        .filter(lease -> lease.getGrantedTTL() > 0)
        .map(lease -> new Lease(lease.getID(), lease.getGrantedTTL(), lease.getTTL()))
        .toList();
  }

  /** Makes one call for each name, and leaves out what was deleted since it was listed. */
  private static <N, Q, A extends Message> Map<N, A> lookUp(
      EtcdConnection etcd,
      MethodDescriptor<Q, A> method,
      Collection<N> names,
      Function<N, Q> request)
      throws CallFailure, InterruptedException {
    var found = new LinkedHashMap<N, A>();
    for (List<N> batch : Iterables.partition(names, PARALLEL_CALLS)) {
      var calls = new ArrayList<Responses<A>>();
      for (N name : batch) {
        calls.add(etcd.start(method, request.apply(name), MAX_PAGE_BYTES));
      }
      for (int i = 0; i < batch.size(); i++) {
        try {
          found.put(batch.get(i), etcd.answer(calls.get(i)));
        } catch (CallFailure failure) {
          if (!failure.says("name not found") && !failure.says("lease not found")) {
            throw failure;
          }
        }
      }
    }
    return found;
  }

  @Override
  public AuthState authState() throws IOException, InterruptedException {
    return endpoints.ask(current(this::readAuthState));
  }

  private AuthState readAuthState(EtcdConnection etcd) throws IOException, InterruptedException {
    EtcdRelease release = noteRelease(etcd.status());
    if (mustAvoidLoggedReads()) {
      AuthState state = metrics.authState(etcd);
      if (state.revision().isPresent()) {
        return state;
      }
      if (release.isHarmedByLoggedReads()) {
        throw new PrimaryClient.Refused(
            "%s runs etcd %s, which may fail to restart if it is asked for its users again and again: upgrade it, or let the members read /metrics there"
                .formatted(etcd.url(), release));
      }
    }
    try {
      AuthStatusResponse status =
          etcd.call(AuthGrpc.getAuthStatusMethod(), AuthStatusRequest.getDefaultInstance());
      return new AuthState(status.getEnabled(), OptionalLong.of(status.getAuthRevision()));
    } catch (CallFailure failure) {
      if (failure.isUnimplemented()) {
        return metrics.authState(etcd);
      }
      throw failure;
    }
  }

  @Override
  public Users users() throws IOException, InterruptedException {
    return endpoints.ask(current(GrpcEtcdClient::readUsers));
  }

  private static Users readUsers(EtcdConnection etcd) throws CallFailure, InterruptedException {
    var all = new Users(new TreeMap<>(), new TreeMap<>());
    List<String> users =
        etcd.call(AuthGrpc.getUserListMethod(), AuthUserListRequest.getDefaultInstance())
            .getUsersList();
    lookUp(
            etcd,
            AuthGrpc.getUserGetMethod(),
            users,
            name -> AuthUserGetRequest.newBuilder().setName(name).build())
        .forEach((name, user) -> all.users().put(name, new TreeSet<>(user.getRolesList())));
    List<String> roles =
        etcd.call(AuthGrpc.getRoleListMethod(), AuthRoleListRequest.getDefaultInstance())
            .getRolesList();
    lookUp(
            etcd,
            AuthGrpc.getRoleGetMethod(),
            roles,
            name -> AuthRoleGetRequest.newBuilder().setRole(name).build())
        .forEach((name, role) -> all.roles().put(name, role.getPermList()));
    return all;
  }

  @Override
  public List<AlarmMember> alarms() throws IOException, InterruptedException {
    // The status lists the alarms as text, and needs no log entry.
    if (mustAvoidLoggedReads() && currentStatus().getErrorsCount() == 0) {
      return List.of();
    }
    return alarm(AlarmAction.GET, AlarmType.NONE, 0);
  }

  @Override
  public void raiseAlarm(long memberId) throws IOException, InterruptedException {
    var _ = alarm(AlarmAction.ACTIVATE, AlarmType.CORRUPT, memberId);
  }

  @Override
  public void disarm(long memberId) throws IOException, InterruptedException {
    var _ = alarm(AlarmAction.DEACTIVATE, AlarmType.CORRUPT, memberId);
  }

  private List<AlarmMember> alarm(AlarmAction action, AlarmType type, long memberId)
      throws IOException, InterruptedException {
    var request =
        AlarmRequest.newBuilder().setAction(action).setAlarm(type).setMemberID(memberId).build();
    return endpoints
        .ask(current(etcd -> etcd.call(MaintenanceGrpc.getAlarmMethod(), request)))
        .getAlarmsList();
  }

  @Override
  public List<Probe> probe(List<String> urls, Duration timeout) throws InterruptedException {
    return probes.run(urls, timeout);
  }

  /** Fails the calls, watches and snapshots in progress. Later calls connect again. */
  public void abort() {
    endpoints.abort();
  }

  @Override
  public void close() {
    endpoints.close();
    metrics.close();
  }
}
