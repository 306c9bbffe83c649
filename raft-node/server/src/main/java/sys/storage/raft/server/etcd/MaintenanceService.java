package sys.storage.raft.server.etcd;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.admin.Alarm;
import sys.storage.raft.engine.admin.ClusterAlarms;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.state.read.RevisionHash;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.etcd.api.AlarmMember;
import sys.storage.raft.etcd.api.AlarmRequest;
import sys.storage.raft.etcd.api.AlarmResponse;
import sys.storage.raft.etcd.api.AlarmType;
import sys.storage.raft.etcd.api.DefragmentRequest;
import sys.storage.raft.etcd.api.DefragmentResponse;
import sys.storage.raft.etcd.api.HashKVRequest;
import sys.storage.raft.etcd.api.HashKVResponse;
import sys.storage.raft.etcd.api.HashRequest;
import sys.storage.raft.etcd.api.HashResponse;
import sys.storage.raft.etcd.api.MaintenanceGrpc;
import sys.storage.raft.etcd.api.MoveLeaderRequest;
import sys.storage.raft.etcd.api.MoveLeaderResponse;
import sys.storage.raft.etcd.api.SnapshotRequest;
import sys.storage.raft.etcd.api.SnapshotResponse;
import sys.storage.raft.etcd.api.StatusRequest;
import sys.storage.raft.etcd.api.StatusResponse;

/** Reports a member's status and serves manual maintenance operations. */
final class MaintenanceService extends MaintenanceGrpc.MaintenanceImplBase {

  /** Clients use this version to decide which parts of the protocol are available. */
  static final String PROTOCOL_VERSION = "3.7.0";

  private static final String STORAGE_VERSION = "3.7";

  private final ReadableState state;
  private final LocalMember self;
  private final Store store;
  private final ClusterAlarms alarms;
  private final CallerAuthenticator authenticator;

  MaintenanceService(
      ReadableState state,
      LocalMember self,
      Store store,
      ClusterAlarms alarms,
      CallerAuthenticator authenticator) {
    this.state = state;
    this.self = self;
    this.store = store;
    this.alarms = alarms;
    this.authenticator = authenticator;
  }

  @Override
  public void status(StatusRequest request, StreamObserver<StatusResponse> out) {
    MemberView member = self.present();
    CoreStatus status = member.status();
    var response =
        StatusResponse.newBuilder()
            .setHeader(ResponseHeaders.of(member))
            .setVersion(PROTOCOL_VERSION)
            .setStorageVersion(STORAGE_VERSION)
            .setDbSize(state.memoryBytes())
            .setDbSizeInUse(state.memoryBytes())
            .setDbSizeQuota(member.memoryQuota())
            .setLeader(status.leader().map(ResponseHeaders::id).orElse(0L))
            .setRaftIndex(status.commitIndex())
            .setRaftTerm(status.term())
            .setRaftAppliedIndex(state.appliedIndex())
            .setIsLearner(!status.configuration().isVoter(member.self()));
    if (status.leader().isEmpty()) {
      response.addErrors("etcdserver: no leader");
    }
    member.full().ifPresent(response::addErrors);
    alarms.corruption().ifPresent(response::addErrors);
    out.onNext(response.build());
    out.onCompleted();
  }

  /**
   * Lists the alarms of all members. A request to disarm an alarm does nothing, because an alarm
   * stays active while its cause persists and clears itself afterwards.
   */
  @Override
  public void alarm(AlarmRequest request, StreamObserver<AlarmResponse> out) {
    MemberView member = self.present();
    if (request.getAction() == AlarmRequest.AlarmAction.GET) {
      EtcdRequestRouter.respond(
          alarms.ofAll().thenApply(active -> list(member, active, request.getAlarm())), out);
      return;
    }
    try {
      state.rights().requireAdministrator(authenticator.caller());
    } catch (EtcdFailure refused) {
      out.onError(EtcdErrors.of(refused));
      return;
    }
    out.onNext(AlarmResponse.newBuilder().setHeader(ResponseHeaders.of(member)).build());
    out.onCompleted();
  }

  private static AlarmResponse list(MemberView member, List<Alarm> active, AlarmType wanted) {
    var response = AlarmResponse.newBuilder().setHeader(ResponseHeaders.of(member));
    for (Alarm alarm : active) {
      AlarmType type = AlarmType.valueOf(alarm.type().name());
      if (wanted == AlarmType.NONE || wanted == type) {
        response.addAlarms(
            AlarmMember.newBuilder()
                .setMemberID(ResponseHeaders.id(alarm.member()))
                .setAlarm(type));
      }
    }
    return response.build();
  }

  /** Does nothing, because a member reclaims memory and disk space automatically. */
  @Override
  public void defragment(DefragmentRequest request, StreamObserver<DefragmentResponse> out) {
    out.onNext(DefragmentResponse.getDefaultInstance());
    out.onCompleted();
  }

  @Override
  public void hash(HashRequest request, StreamObserver<HashResponse> out) {
    out.onNext(
        HashResponse.newBuilder()
            .setHeader(ResponseHeaders.of(self.present()))
            .setHash((int) state.hash().hash())
            .build());
    out.onCompleted();
  }

  /** Returns the hash of the keys at a revision, which is equal on all members. */
  @Override
  public void hashKV(HashKVRequest request, StreamObserver<HashKVResponse> out) {
    MemberView member = self.present();
    RevisionHash newest = state.revisionHash();
    long wanted = EtcdRevisions.fromEtcd(request.getRevision());
    if (request.getRevision() <= 0 || wanted == newest.revision()) {
      sendHash(member, newest, newest.revision(), out);
    } else {
      BlockingCallRunner.startLong(
          (ServerCallStreamObserver<HashKVResponse>) out,
          () -> sendHash(member, hashAt(wanted), state.revision(), out));
    }
  }

  private RevisionHash hashAt(long revision) {
    try {
      return state.revisionHash(revision);
    } catch (EtcdFailure unreadable) {
      throw EtcdErrors.of(unreadable);
    }
  }

  private void sendHash(
      MemberView member,
      RevisionHash hash,
      long newestRevision,
      StreamObserver<HashKVResponse> out) {
    out.onNext(
        HashKVResponse.newBuilder()
            .setHeader(ResponseHeaders.of(member, EtcdRevisions.toEtcd(newestRevision)))
            .setHash((int) hash.hash())
            .setHashRevision(EtcdRevisions.toEtcd(hash.revision()))
            .setCompactRevision(
                state.oldestRevision() == 0 ? -1 : EtcdRevisions.toEtcd(state.oldestRevision()))
            .build());
    out.onCompleted();
  }

  @Override
  public void snapshot(SnapshotRequest request, StreamObserver<SnapshotResponse> observer) {
    var out = (ServerCallStreamObserver<SnapshotResponse>) observer;
    BlockingCallRunner.startLong(out, new SnapshotStreamTask(self.present(), store, out));
  }

  @Override
  public void moveLeader(MoveLeaderRequest request, StreamObserver<MoveLeaderResponse> out) {
    MemberView member = self.present();
    CoreStatus status = member.status();
    if (status.role() != Role.LEADER) {
      out.onError(
          Status.FAILED_PRECONDITION
              .withDescription("etcdserver: not leader")
              .asRuntimeException());
      return;
    }
    Optional<MemberId> target =
        status.configuration().voters().stream()
            .filter(voter -> ResponseHeaders.id(voter) == request.getTargetID())
            .findFirst();
    if (target.isEmpty()) {
      out.onError(badTarget());
      return;
    }
    EtcdRequestRouter.respond(
        store
            .local()
            .transferLeadership(target.get())
            .thenApply(done -> {
              if (!done) {
                throw badTarget();
              }
              return MoveLeaderResponse.newBuilder().setHeader(ResponseHeaders.of(member)).build();
            }),
        out);
  }

  private static RuntimeException badTarget() {
    return Status.FAILED_PRECONDITION
        .withDescription("etcdserver: bad leader transferee")
        .asRuntimeException();
  }
}
