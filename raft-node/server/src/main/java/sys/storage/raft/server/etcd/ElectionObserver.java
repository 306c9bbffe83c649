package sys.storage.raft.server.etcd;

import com.google.protobuf.ByteString;
import sys.storage.raft.engine.state.auth.PermissionChecker;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.etcd.EtcdRangeReader;
import sys.storage.raft.engine.state.keyspace.history.ChangeEvent;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.LeaderResponse;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.etcd.api.ResponseHeader;

/**
 * Streams the leader of an election, each value that the leader proclaims, and each later leader.
 * The stream goes on while the cluster has no quorum.
 */
final class ElectionObserver implements BlockingCallRunner.Work {

  private final ReadableState state;
  private final QueueKeys keys;
  private final CallerAuthenticator authenticator;
  private final ByteString name;
  private final FlowControlledSender<LeaderResponse> out;
  private final CallWaiter waiter;

  /** The entry that the client knows. Its value is dropped, because a value may be large. */
  private KeyValue told = KeyValue.getDefaultInstance();

  /** The header of the last read or change that has been handled. */
  private ResponseHeader header = ResponseHeader.getDefaultInstance();

  ElectionObserver(
      ReadableState state,
      QueueKeys keys,
      CallerAuthenticator authenticator,
      ByteString name,
      FlowControlledSender<LeaderResponse> out,
      CallWaiter waiter) {
    this.state = state;
    this.keys = keys;
    this.authenticator = authenticator;
    this.name = name;
    this.out = out;
    this.waiter = waiter;
  }

  @Override
  public void run() throws InterruptedException {
    while (true) {
      out.awaitReady();
      if (tellCurrentLeader() || tellFirstCandidate()) {
        tellProclamations();
      }
    }
  }

  /** Returns false if the election has no candidate. */
  private boolean tellCurrentLeader() throws InterruptedException {
    RangeResponse first = waiter.persistently(() -> keys.first(name));
    header = first.getHeader();
    first.getKvsList().forEach(this::tell);
    return first.getKvsCount() > 0;
  }

  private boolean tellFirstCandidate() throws InterruptedException {
    try (var changes = new ChangeCursor(state, QueueKeys.rangeOfQueue(name), header, waiter)) {
      return tellNext(changes);
    }
  }

  /** Returns when the leader's key is deleted. */
  private void tellProclamations() throws InterruptedException {
    try (var changes =
        new ChangeCursor(state, QueueKeys.rangeOfEntry(told.getKey()), header, waiter)) {
      do {
        out.awaitReady();
      } while (tellNext(changes));
    }
  }

  /** Returns false if the next change is a deletion, or has been compacted. */
  private boolean tellNext(ChangeCursor changes) throws InterruptedException {
    if (!(changes.next().orElse(null) instanceof ChangeEvent.Written written)) {
      return false;
    }
    KeyValue entry = EtcdRangeReader.message(written.keyValue());
    requireRead(entry.getKey());
    header = header.toBuilder().setRevision(entry.getModRevision()).build();
    tell(entry);
    return true;
  }

  /** The user may have lost the permission since the stream began. */
  private void requireRead(ByteString key) {
    try {
      state
          .rights()
          .require(PermissionChecker.Use.READ, authenticator.caller(), key, ByteString.EMPTY);
    } catch (EtcdFailure refused) {
      throw EtcdErrors.of(refused);
    }
  }

  private void tell(KeyValue entry) {
    KeyValue withoutValue = entry.toBuilder().clearValue().build();
    if (!withoutValue.equals(told)) {
      told = withoutValue;
      out.send(LeaderResponse.newBuilder().setHeader(header).setKv(entry).build());
    }
  }
}
