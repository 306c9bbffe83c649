package sys.storage.raft.node.etcd;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.core.configuration.MemberId;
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
import sys.storage.raft.node.member.MemberView;
import sys.storage.raft.node.state.EtcdRangeReader;
import sys.storage.raft.node.state.KeyValueState;
import sys.storage.raft.node.state.RevisionHash;
import sys.storage.raft.node.state.command.EtcdFailure;
import sys.storage.raft.node.store.Store;

/** Reports a member's status and serves manual maintenance operations. */
final class MaintenanceService extends MaintenanceGrpc.MaintenanceImplBase {

  /** Clients use this version to decide which parts of the protocol are available. */
  static final String PROTOCOL_VERSION = "3.7.0";

  private static final String STORAGE_VERSION = "3.7";

  private final KeyValueState state;
  private final LocalMember self;
  private final Store store;
  private final CallerAuthenticator authenticator;

  MaintenanceService(
      KeyValueState state, LocalMember self, Store store, CallerAuthenticator authenticator) {
    this.state = state;
    this.self = self;
    this.store = store;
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
    out.onNext(response.build());
    out.onCompleted();
  }

  /**
   * Lists alarms. A request to disarm an alarm does nothing, because an alarm stays active while
   * its cause persists and clears itself afterwards.
   */
  @Override
  public void alarm(AlarmRequest request, StreamObserver<AlarmResponse> out) {
    MemberView member = self.present();
    if (request.getAction() != AlarmRequest.AlarmAction.GET) {
      try {
        state.rights().requireAdministrator(authenticator.caller());
      } catch (EtcdFailure refused) {
        out.onError(EtcdErrors.of(refused));
        return;
      }
    }
    var response = AlarmResponse.newBuilder().setHeader(ResponseHeaders.of(member));
    if (request.getAction() == AlarmRequest.AlarmAction.GET && member.full().isPresent()) {
      response.addAlarms(
          AlarmMember.newBuilder()
              .setMemberID(ResponseHeaders.id(member.self()))
              .setAlarm(AlarmType.NOSPACE));
    }
    out.onNext(response.build());
    out.onCompleted();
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

  /**
   * Returns the state's hash, which is equal on members at the same revision. Only the latest
   * revision has a hash.
   */
  @Override
  public void hashKV(HashKVRequest request, StreamObserver<HashKVResponse> out) {
    MemberView member = self.present();
    RevisionHash newest = state.revisionHash();
    long revision = newest.revision() + EtcdRangeReader.FIRST_REVISION;
    if (request.getRevision() != 0 && request.getRevision() != revision) {
      out.onError(
          Status.OUT_OF_RANGE
              .withDescription(
                  "etcdserver: a member has the hash of its newest revision alone, which is "
                      + revision)
              .asRuntimeException());
      return;
    }
    out.onNext(
        HashKVResponse.newBuilder()
            .setHeader(ResponseHeaders.of(member, revision))
            .setHash((int) newest.hash())
            .setHashRevision(revision)
            .setCompactRevision(
                state.oldestRevision() == 0
                    ? -1
                    : state.oldestRevision() + EtcdRangeReader.FIRST_REVISION)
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
            .thenApply(
                done -> {
                  if (!done) {
                    throw badTarget();
                  }
                  return MoveLeaderResponse.newBuilder()
                      .setHeader(ResponseHeaders.of(member))
                      .build();
                }),
        out);
  }

  private static RuntimeException badTarget() {
    return Status.FAILED_PRECONDITION
        .withDescription("etcdserver: bad leader transferee")
        .asRuntimeException();
  }
}
