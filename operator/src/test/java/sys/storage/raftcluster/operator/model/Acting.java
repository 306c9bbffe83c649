package sys.storage.raftcluster.operator.model;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.RaftClusterSpec;

/**
 * The operator that is in the middle of a pass: what it was told, and how it was when it looked.
 */
final class Acting {

  final long epoch;
  final RaftClusterSpec spec;

  /** Which member is to be replaced; empty: none. */
  final String order;

  Truth seen;

  /** How the pods and disks differed from the spec when the operator read them. */
  Optional<String> shortfall = Optional.empty();

  /** Whether the majority was away at any moment of its look. */
  boolean sawNoMajority;

  /** Whether a leader has confirmed its view of the members. */
  boolean heardLeader;

  /** Whether the leader could be reached in a terminating pod. */
  boolean leaderTerminates;

  /** The pods whose process did not run when the operator looked. */
  final Set<FakePod> stopped = new HashSet<>();

  /** The members whose claims the operator saw terminating. */
  final Set<MemberId> leaving = new HashSet<>();

  /** The members whose claims a stuck watch hid. The real operator lists claims in each pass. */
  final Set<MemberId> hidden = new HashSet<>();

  Acting(long epoch, RaftClusterSpec spec, String order, Truth seen) {
    this.epoch = epoch;
    this.spec = spec;
    this.order = order;
    this.seen = seen;
  }
}
