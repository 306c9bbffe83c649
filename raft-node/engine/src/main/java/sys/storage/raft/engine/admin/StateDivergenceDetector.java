package sys.storage.raft.engine.admin;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.member.SafetyViolations;
import sys.storage.raft.engine.state.read.StateHash;

/**
 * Detects members whose state has diverged. The leader asks the other members for their state
 * hashes, and compares them with its own hash at the same index. The leader reports a difference
 * but does not repair it, because a person must decide which state is correct.
 */
public final class StateDivergenceDetector {

  public static final String PATH = "/admin/state-hashes";

  private static final Logger log = LoggerFactory.getLogger(StateDivergenceDetector.class);

  private final RaftNode node;
  private final PeerReports reports;
  private final SafetyViolations violations;
  private final ComparisonRounds rounds = new ComparisonRounds();

  /** Answer of {@code GET /admin/state-hashes}. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Hashes(UUID clusterId, UUID incarnation, List<AtIndex> hashes) {

    /**
     * The state hash at one log index.
     *
     * @param hash in hexadecimal, because some JSON parsers lose precision on 64-bit numbers
     */
    record AtIndex(long index, String hash) {}

    public static Hashes of(RaftMember member) {
      return new Hashes(
          member.clusterId(),
          member.self().incarnation(),
          member.stateHashes().latest().stream().map(Hashes::at).toList());
    }

    private static AtIndex at(StateHash hash) {
      return new AtIndex(hash.appliedIndex(), hash.text());
    }
  }

  public StateDivergenceDetector(RaftNode node, PeerReports reports, SafetyViolations violations) {
    this.node = node;
    this.reports = reports;
    this.violations = violations;
  }

  /** Returns whether this round should compare. Ask once in each round. Never blocks. */
  public boolean isDue() {
    return node.member()
        .map(RaftMember::status)
        .filter(it -> it.role() == Role.LEADER && rounds.isDue(it.appliedIndex()))
        .isPresent();
  }

  /** Blocks while it asks the other members. */
  public void check() {
    node.member().ifPresent(this::compareAll);
  }

  private void compareAll(RaftMember member) {
    CoreStatus core = member.status();
    if (core.role() != Role.LEADER) {
      return;
    }
    for (CoreStatus.PeerStatus peer : core.peers()) {
      if (peer.active()) {
        compare(member, peer.member());
      }
    }
  }

  private void compare(RaftMember member, MemberId peer) {
    try {
      compare(member, peer, reports.read(peer, PATH, Hashes.class));
    } catch (IOException | RuntimeException e) { // For example, a response with missing fields.
      log.debug("no state hashes from {}: {}", peer.name(), e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void compare(RaftMember member, MemberId peer, Hashes theirs) {
    if (!theirs.clusterId().equals(member.clusterId())
        || !theirs.incarnation().equals(peer.incarnation())) {
      return;
    }
    Map<Long, String> own = new HashMap<>();
    Hashes.of(member).hashes().forEach(at -> own.put(at.index(), at.hash()));
    theirs.hashes().stream()
        .filter(at -> !own.getOrDefault(at.index(), at.hash()).equals(at.hash()))
        .findFirst()
        .ifPresent(at ->
            violations.report(
                "the state of %s differs from that of %s, at index %d or earlier"
                    .formatted(peer.name(), member.self().name(), at.index())));
  }
}
