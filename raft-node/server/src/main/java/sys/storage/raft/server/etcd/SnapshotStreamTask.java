package sys.storage.raft.server.etcd;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import java.io.IOException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import sys.storage.raft.engine.admin.export.BackupSnapshotTaker;
import sys.storage.raft.engine.admin.export.ExportedSnapshot;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.storage.snapshot.EtcdctlSnapshotFormat;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.etcd.api.SnapshotResponse;
import sys.storage.raft.server.etcd.rpc.ApiCall;

/** Saves a snapshot and streams it to the client, no faster than the client reads it. */
final class SnapshotStreamTask implements BlockingCallRunner.Work {

  /** Leaves room for the other fields. A message above 64 KiB needs a third, tiny socket write. */
  private static final int CHUNK_BYTES = (64 << 10) - 128;

  private final MemberView member;
  private final Store store;
  private final FlowControlledSender<SnapshotResponse> out;
  private final MessageDigest hash = EtcdctlSnapshotFormat.newHash();
  private final Duration patience = patience();
  private long left;

  SnapshotStreamTask(
      MemberView member, Store store, ServerCallStreamObserver<SnapshotResponse> out) {
    this.member = member;
    this.store = store;
    this.out = new FlowControlledSender<>(out);
  }

  /** Leaves at least half of the current call's time for the transfer. */
  private static Duration patience() {
    return ApiCall.current()
        .timeLeft()
        .map(time -> time.dividedBy(2))
        .filter(half -> half.compareTo(BackupSnapshotTaker.PATIENCE) < 0)
        .orElse(BackupSnapshotTaker.PATIENCE);
  }

  @Override
  public void run() throws InterruptedException {
    try (ExportedSnapshot snapshot =
        BackupSnapshotTaker.takeConfirmed(store, patience).orElseThrow(this::refusal)) {
      send(snapshot);
    } catch (IOException | CompletionException e) {
      throw EtcdErrors.of(e);
    }
    out.end();
  }

  /** A nightly job must not replace a good file with a stale one. */
  private StatusRuntimeException refusal() {
    return EtcdErrors.notHere(
        "etcdserver: no snapshot, because %s. To rescue what this member has, run raft-node backup --allow-unconfirmed, or create a RaftBackup with allowUnconfirmed"
            .formatted(
                store
                    .node()
                    .distrust()
                    .orElse("no majority confirms that this member has all acknowledged writes")));
  }

  private void send(ExportedSnapshot snapshot) throws IOException, InterruptedException {
    long size = snapshot.metadata().sizeBytes();
    byte[] filling = EtcdctlSnapshotFormat.filling(size, snapshot.isConfirmed());
    left = size + filling.length + hash.getDigestLength();
    for (long at = 0; at < size; ) {
      byte[] chunk = snapshot.read(at, (int) Math.min(CHUNK_BYTES, size - at));
      hash.update(chunk);
      send(chunk);
      at += chunk.length;
    }
    hash.update(filling);
    send(filling);
    send(hash.digest());
  }

  private void send(byte[] chunk) throws InterruptedException {
    out.awaitReady();
    left -= chunk.length;
    out.send(
        SnapshotResponse.newBuilder()
            .setHeader(ResponseHeaders.of(member))
            .setRemainingBytes(left)
            .setBlob(UnsafeByteOperations.unsafeWrap(chunk))
            .setVersion(MaintenanceService.PROTOCOL_VERSION)
            .build());
  }
}
