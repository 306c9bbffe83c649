package sys.storage.raft.server.etcd;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import sys.storage.raft.client.Json;
import sys.storage.raft.engine.admin.export.LogMark;
import sys.storage.raft.engine.admin.export.LogWitness;
import sys.storage.raft.engine.admin.inspection.Pages;
import sys.storage.raft.engine.admin.inspection.UsageReport;
import sys.storage.raft.engine.admin.inspection.UsageScan;
import sys.storage.raft.engine.state.auth.ReadableRanges;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;
import sys.storage.raft.engine.state.keyspace.history.Timeline;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.etcd.api.ChangesRequest;
import sys.storage.raft.etcd.api.ChangesResponse;
import sys.storage.raft.etcd.api.InspectionGrpc;
import sys.storage.raft.etcd.api.KeysRequest;
import sys.storage.raft.etcd.api.KeysResponse;
import sys.storage.raft.etcd.api.LocateRequest;
import sys.storage.raft.etcd.api.LocateResponse;
import sys.storage.raft.etcd.api.UsageRequest;
import sys.storage.raft.etcd.api.UsageResponse;
import sys.storage.raft.server.admin.usage.UsageSurvey;

/**
 * Answers from this member's own state, so that an administrator can look during an outage too.
 * Only root gets the usage. Any other user sees the keys and changes that it may read.
 */
final class InspectionService extends InspectionGrpc.InspectionImplBase {
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  private final ReadableState state;
  private final Store store;
  private final UsageSurvey survey;
  private final LogWitness log;
  private final CallerAuthenticator authenticator;

  /** Bounds the pages that are being built on the heap. */
  private final Semaphore pages = new Semaphore(2);

  @FunctionalInterface
  private interface Reading<A> {
    A read() throws EtcdFailure, IOException, InterruptedException;
  }

  InspectionService(
      ReadableState state,
      Store store,
      UsageSurvey survey,
      LogWitness log,
      CallerAuthenticator authenticator) {
    this.authenticator = authenticator;
    this.log = log;
    this.state = state;
    this.store = store;
    this.survey = survey;
  }

  @Override
  public void usage(UsageRequest request, StreamObserver<UsageResponse> out) {
    int rows = Math.clamp(request.getRows(), 1, UsageScan.MAX_ROWS);
    var sample =
        Duration.ofMillis(
            Math.clamp(request.getSampleMillis(), 0L, UsageReport.LONGEST_SAMPLE.toMillis()));
    answer(
        out,
        () -> {
          byte[] json =
              Json.MAPPER.writeValueAsBytes(survey.report(request.getPrefix(), rows, sample));
          return UsageResponse.newBuilder().setJson(ByteString.copyFrom(json)).build();
        });
  }

  @Override
  public void locate(LocateRequest request, StreamObserver<LocateResponse> out) {
    answer(
        out,
        () -> {
          boolean current = store.isCurrent();
          return state
              .read(() -> locate(request.getTime()))
              .setCurrent(current)
              .setRecognition(recognize(request, current))
              .build();
        });
  }

  private LocateResponse.Recognition recognize(LocateRequest request, boolean current) {
    var entry =
        new LogMark(request.getEntryIndex(), request.getEntryTerm(), request.getEntryLogTime());
    return Optional.of(entry)
        .filter(it -> it.index() > 0)
        .flatMap(it -> log.has(it, current))
        .map(own ->
            own ? LocateResponse.Recognition.OWN_HISTORY : LocateResponse.Recognition.OTHER_HISTORY)
        .orElse(LocateResponse.Recognition.UNKNOWN);
  }

  private LocateResponse.Builder locate(long time) {
    Timeline times = timeline();
    long oldestTime = times.reachedAt(state.oldestRevision());
    return LocateResponse.newBuilder()
        .setClusterId(store.node().view().orElseThrow().clusterId().toString())
        .setNewest(EtcdRevisions.toEtcd(state.revision()))
        .setOldest(EtcdRevisions.toEtcd(state.oldestRevision()))
        .setFirstChanged(EtcdRevisions.toEtcd(state.firstWatched()))
        .setOldestTime(oldestTime)
        .setRevision(
            time < oldestTime ? 0 : EtcdRevisions.toEtcd(times.revisionAt(time).orElseThrow()));
  }

  private Timeline timeline() {
    return state
        .timeline()
        .orElseThrow(() -> EtcdErrors.notHere("etcdserver: this member is still starting"));
  }

  @Override
  public void keys(KeysRequest request, StreamObserver<KeysResponse> out) {
    answerWithPage(out, request.getRevision(), () -> Pages.keys(state, request, readable()));
  }

  @Override
  public void changes(ChangesRequest request, StreamObserver<ChangesResponse> out) {
    answerWithPage(
        out,
        request.getRevision(),
        () -> {
          if (request.getOffset() != 0 && request.getSeal() != seal(request)) {
            throw new IllegalArgumentException("no member of this cluster has issued this offset");
          }
          try (HistoryPins.Pin pin = state.pinChanges(OptionalLong.empty())) {
            ChangesResponse.Builder page = Pages.changes(state, request, pin, readable());
            Timeline times = timeline();
            page.getChangesBuilderList()
                .forEach(change ->
                    times
                        .timeOf(EtcdRevisions.fromEtcd(change.getRevision()))
                        .ifPresent(change::setTime));
            page.getNextBuilder().setSeal(seal(page.getNext()));
            return page.build();
          }
        });
  }

  private ReadableRanges readable() throws EtcdFailure {
    return state.rights().readableBy(authenticator.caller());
  }

  /** An invented offset would make the history read a value as the length of a record. */
  private long seal(ChangesRequest position) {
    return Hashing.sha256()
        .newHasher()
        .putBytes(state.secret().keyPrefix().toByteArray())
        .putLong(position.getRevision())
        .putLong(position.getOffset())
        .hash()
        .asLong();
  }

  private <A> void answerWithPage(StreamObserver<A> out, long revision, Reading<A> page) {
    answer(
        out,
        () -> {
          // The command may have learned of the revision from another member.
          if (!state.awaitRevision(EtcdRevisions.fromEtcd(revision), PATIENCE)) {
            throw EtcdErrors.notHere(
                "etcdserver: this member has not reached revision " + revision);
          }
          pages.acquire();
          try {
            return page.read();
          } finally {
            pages.release();
          }
        });
  }

  private static <A> void answer(StreamObserver<A> out, Reading<A> reading) {
    BlockingCallRunner.startLong(
        (ServerCallStreamObserver<A>) out,
        () -> {
          try {
            out.onNext(reading.read());
            out.onCompleted();
          } catch (EtcdFailure | IOException e) {
            throw EtcdErrors.of(e);
          } catch (IllegalArgumentException e) {
            throw Status.INVALID_ARGUMENT.withDescription(e.getMessage()).asRuntimeException();
          }
        });
  }
}
