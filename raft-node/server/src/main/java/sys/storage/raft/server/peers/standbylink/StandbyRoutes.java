package sys.storage.raft.server.peers.standbylink;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Header;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import org.eclipse.jetty.http.QuotedQualityCSV;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.Problem;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.admin.export.BackupSnapshotTaker;
import sys.storage.raft.engine.admin.export.ExportedSnapshot;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.standby.CommittedLogReader;
import sys.storage.raft.engine.standby.Fencing;
import sys.storage.raft.engine.standby.MemberClusterAccess;
import sys.storage.raft.engine.standby.PrimaryLogPage;
import sys.storage.raft.engine.standby.SnapshotStream;
import sys.storage.raft.engine.state.standby.lineage.Lineage;
import sys.storage.raft.engine.state.standby.lineage.ReplicationPosition;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;
import sys.storage.raft.engine.storage.snapshot.TransferThrottle;
import sys.storage.raft.server.http.HttpRoute;
import sys.storage.raft.server.http.RequestAuth;
import sys.storage.raft.server.http.RequestBodyReader;
import sys.storage.raft.server.http.RequestMemory;
import sys.storage.raft.server.http.jetty.SpooledResponse;
import sys.storage.raft.server.peers.compression.SelectiveGzipStream;

/**
 * The routes that a standby cluster calls to copy this cluster's data and to take over from it.
 * They are on the client port, because other regions can reach only that port. They expose all
 * data, so they require the {@code root} role.
 */
public final class StandbyRoutes {

  private static final int PART_BYTES = 64 << 10;

  /** A response with at most this much data does not repay the setup of a compressor. */
  private static final int SMALL_BYTES = 8 << 10;

  private static final String GZIP = "gzip";

  /** A page of the log, as read from the disk and as entries. */
  private static final int LOG_PAGE_BYTES = 4 << 20;

  private static final int MAX_REQUEST_BYTES = 1 << 10;

  private final MemberClusterAccess cluster;

  public StandbyRoutes(MemberClusterAccess cluster) {
    this.cluster = cluster;
  }

  public void addTo(RoutesConfig routes) {
    routes.get(HttpRoute.STANDBY_LOG.path(), this::page);
    routes.post(HttpRoute.STANDBY_SNAPSHOT.path(), this::snapshot);
    routes.post(HttpRoute.STANDBY_HAND_OVER.path(), this::handOver);
  }

  private MemberView member(Context ctx) {
    RequestAuth.of(ctx).requireRoot(ctx);
    return cluster
        .store()
        .node()
        .view()
        .orElseThrow(() -> ProblemException.noLeader("this member belongs to no cluster yet"));
  }

  private Optional<List<Entry>> entries(long first, long last, int maxBytes) {
    try {
      return Optional.of(cluster.store().local().log().read(first, last, maxBytes));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private void page(Context ctx) throws IOException, InterruptedException {
    MemberView member = member(ctx);
    UUID epoch;
    long after;
    Optional<UUID> standby;
    try {
      standby = Optional.ofNullable(ctx.queryParam("standby")).map(UUID::fromString);
      epoch = UUID.fromString(String.valueOf(ctx.queryParam("epoch")));
      after =
          Math.max(
              ReplicationPosition.UNKNOWN, Long.parseLong(String.valueOf(ctx.queryParam("after"))));
    } catch (IllegalArgumentException _) {
      throw ProblemException.badRequest(
          "specify UUIDs as epoch and standby, and a log index as after");
    }
    boolean confirmed = cluster.store().isCurrent();
    Lineage lineage = cluster.state().lineage();
    Optional<StandbyCommand> call =
        CommittedLogReader.recordOfCall(
            cluster.state(), member.status().term(), standby, cluster::newId);
    if (call.isPresent()) {
      try {
        cluster.execute(call.get());
      } catch (IOException e) {
        // The command failed, for example because this cluster has no leader. The
        // standby can still copy the entries that this member has, but only if the cluster already
        // has an epoch. The cluster gets its first epoch from the first StandbySeen command.
        if (lineage.epochs().isEmpty()) {
          throw notNow(e);
        }
      }
    }
    RequestMemory.of(ctx).take(LOG_PAGE_BYTES);
    PrimaryLogPage page =
        CommittedLogReader.read(cluster.state(), this::entries, epoch, after, confirmed);
    if (page.kind() == PrimaryLogPage.Kind.ENTRIES) {
      int count = page.entries().size();
      cluster
          .store()
          .local()
          .logExported(after, count, after + count >= page.hash().appliedIndex());
    }
    try (DataOutputStream out = begin(ctx, page.entries().stream().mapToLong(Entry::size).sum())) {
      page.writeTo(out);
    }
  }

  private static DataOutputStream begin(Context ctx, long dataBytes) throws IOException {
    ctx.res().setContentType(RequestBodyReader.BYTES);
    OutputStream body = ctx.res().getOutputStream();
    if (dataBytes > SMALL_BYTES && acceptsGzip(ctx)) {
      ctx.header(Header.CONTENT_ENCODING, GZIP);
      body = new SelectiveGzipStream(body);
    }
    return new DataOutputStream(new BufferedOutputStream(body, PART_BYTES));
  }

  private static boolean acceptsGzip(Context ctx) {
    var accepted = new QuotedQualityCSV();
    Collections.list(ctx.req().getHeaders(Header.ACCEPT_ENCODING)).forEach(accepted::addValue);
    return accepted.getValues().contains(GZIP);
  }

  private void snapshot(Context ctx) throws IOException, InterruptedException {
    var _ = member(ctx);
    try (ExportedSnapshot snapshot = take();
        DataOutputStream out = begin(ctx, snapshot.metadata().sizeBytes())) {
      SnapshotStream.writeHead(snapshot, cluster.state().memoryBytes(), out);
      for (long at = 0; at < snapshot.metadata().sizeBytes(); at += PART_BYTES) {
        out.write(snapshot.read(at, PART_BYTES));
        out.flush();
        SpooledResponse.of(ctx).awaitTaken();
      }
    }
  }

  private ExportedSnapshot take() throws InterruptedException {
    try {
      return BackupSnapshotTaker.take(
          cluster.store(), TransferThrottle.UNLIMITED, BackupSnapshotTaker.PATIENCE);
    } catch (CompletionException e) {
      throw ProblemException.diskFull("the snapshot could not be written: " + e.getCause());
    }
  }

  private void handOver(Context ctx) throws IOException, InterruptedException {
    var _ = member(ctx);
    var request = RequestBodyReader.json(ctx, MAX_REQUEST_BYTES, StandbyCommand.HandOver.class);
    boolean fenced;
    try {
      fenced = Fencing.handOver(cluster, request);
    } catch (IOException e) {
      throw notNow(e);
    }
    ctx.contentType(RequestBodyReader.JSON)
        .result(Json.MAPPER.writeValueAsBytes(new HandOverResponse(fenced)));
  }

  private static ProblemException notNow(IOException cause) {
    return ProblemException.retryLater(
        Problem.NOT_YET, "Not yet", String.valueOf(cause.getMessage()));
  }
}
