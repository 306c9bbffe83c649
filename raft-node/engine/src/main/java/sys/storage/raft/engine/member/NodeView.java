package sys.storage.raft.engine.member;

import java.util.Optional;
import sys.storage.raft.core.configuration.MemberId;

/** What an API may know about its process, which may not belong to a cluster yet. Thread-safe. */
public interface NodeView {

  MemberId self();

  /** The running member; empty until the node has joined a cluster. */
  Optional<MemberView> view();

  /** Describes the directory if no member may run on it. */
  Optional<InactiveData> inactive();

  /** Returns why this member's keys must not be served, with the next step. Never blocks. */
  Optional<String> distrust();
}
