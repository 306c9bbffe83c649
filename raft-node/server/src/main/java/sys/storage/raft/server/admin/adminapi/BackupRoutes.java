package sys.storage.raft.server.admin.adminapi;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.AdminResult;
import sys.storage.raft.disk.DiskTrouble;
import sys.storage.raft.disk.PrivateFiles;
import sys.storage.raft.engine.admin.AdminErrorMapper;
import sys.storage.raft.engine.admin.export.BackupSnapshotTaker;
import sys.storage.raft.engine.admin.export.ExportedSnapshot;
import sys.storage.raft.engine.admin.export.SnapshotOffer;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.state.read.StateHash;
import sys.storage.raft.engine.storage.snapshot.TransferThrottle;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.server.http.RequestBodyReader;
import sys.storage.raft.server.http.jetty.DirectBodyWriter;

/**
 * The routes that take a backup from a member and restore a backup to a member that belongs to no
 * cluster yet. The data is transferred in parts in both directions, so that the caller can retry a
 * failed part and control the transfer rate.
 */
public final class BackupRoutes {

  /** The largest part, in either direction. */
  public static final int PART_BYTES = 1 << 20;

  private static final String RATE = "rate";

  private final RaftNode node;
  private final Store store;
  private final OpenSnapshotRegistry held = new OpenSnapshotRegistry();

  /**
   * Creates the routes.
   *
   * @param store tells when a follower has applied all acknowledged writes
   */
  public BackupRoutes(RaftNode node, Store store) {
    this.node = node;
    this.store = store;
  }

  void addTo(RoutesConfig routes) {
    routes.post("/admin/backup", this::offer);
    routes.get("/admin/backup/{index}/{offset}", this::part);
    routes.post("/admin/restore/{offset}", this::arrive);
    routes.post("/admin/restore", this::restore);
  }

  private void offer(Context ctx) throws IOException, InterruptedException {
    RaftMember member =
        node.member()
            .orElseThrow(() ->
                ProblemException.conflict(
                    Problem.BLANK_NODE, node.self().name() + " is blank: it has no state"));
    int rate = rate(ctx);
    try {
      ExportedSnapshot snapshot =
          BackupSnapshotTaker.take(store, rate, BackupSnapshotTaker.PATIENCE);
      var offer =
          new SnapshotOffer(
              member.clusterId(),
              node.self().name(),
              snapshot.metadata().index(),
              snapshot.revision(),
              snapshot.metadata().sizeBytes(),
              member.stateHashes().ofSnapshot(snapshot.metadata().index()).map(StateHash::text),
              snapshot.isConfirmed());
      held.hold(snapshot);
      AdminJsonCodec.write(ctx, offer);
    } catch (CompletionException e) {
      throw AdminErrorMapper.problem(e);
    }
  }

  private static int rate(Context ctx) {
    String text = ctx.queryParam(RATE);
    return text == null
        ? TransferThrottle.UNLIMITED
        : Math.clamp(AdminParameters.number(RATE, text), 0, Integer.MAX_VALUE);
  }

  private void part(Context ctx) throws IOException {
    long index = AdminParameters.number(ctx, "index");
    long offset = AdminParameters.number(ctx, "offset");
    ctx.contentType(RequestBodyReader.BYTES);
    DirectBodyWriter.write(ctx, PART_BYTES, (target, sent) -> read(index, offset + sent, target));
  }

  private void read(long index, long offset, ByteBuffer target) {
    try {
      if (!held.read(index, offset, target)) {
        throw ProblemException.notFound(
            "snapshot %d is no longer available: take a new one with POST /admin/backup"
                .formatted(index));
      }
    } catch (IOException e) {
      throw AdminErrorMapper.diskFailed("the snapshot could not be read", e);
    }
  }

  private void arrive(Context ctx) throws IOException {
    if (node.clusterId().isPresent()) {
      throw notBlank(node.clusterId().get());
    }
    long offset = AdminParameters.number(ctx, "offset");
    byte[] part = RequestBodyReader.read(ctx, PART_BYTES);
    try (FileChannel file =
        PrivateFiles.open(
            node.arrivingBackup(), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (offset > file.size()) {
        throw ProblemException.conflict(
            Problem.NOT_YET,
            "%d bytes of the backup have been received: resume from that offset"
                .formatted(file.size()));
      }
      file.truncate(offset);
      for (ByteBuffer bytes = ByteBuffer.wrap(part); bytes.hasRemaining(); ) {
        file.write(bytes, offset + bytes.position());
      }
    } catch (IOException e) {
      throw AdminErrorMapper.diskFailed("the backup could not be written", e);
    }
  }

  private void restore(Context ctx) {
    var request = AdminJsonCodec.read(ctx, AdminRequest.Restore.class);
    AdminJsonCodec.write(
        ctx, new AdminResult.NewCluster(isRestored(request), request.clusterId(), 0, 0));
  }

  /** Restores the backup. Returns true if an earlier call had already restored it. */
  private boolean isRestored(AdminRequest.Restore request) {
    return switch (restored(request)) {
      case CREATED -> false;
      case ALREADY_DONE -> true;
      case OTHER_CLUSTER -> throw notBlank(node.clusterId().orElseThrow());
      case OTHER_MEMBER ->
          throw ProblemException.conflict(
              Problem.WRONG_MEMBER,
              "the request names member %s, but this member is %s: check /admin/status"
                  .formatted(request.member().id(), node.self()));
    };
  }

  private RaftNode.BootstrapResult restored(AdminRequest.Restore request) {
    try {
      return node.restore(request.clusterId(), request.operatorEpoch(), request.member().id());
    } catch (IOException e) {
      throw ProblemException.badRequest(
          "the backup cannot be restored: %s".formatted(DiskTrouble.of(e)));
    }
  }

  private ProblemException notBlank(UUID clusterId) {
    return ProblemException.conflict(
        Problem.WRONG_CLUSTER,
        "%s belongs to cluster %s: a backup can be restored only to a blank member"
            .formatted(node.self().name(), clusterId));
  }
}
