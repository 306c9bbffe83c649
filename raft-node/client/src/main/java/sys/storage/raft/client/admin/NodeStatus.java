package sys.storage.raft.client.admin;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.client.ConfigurationView;
import sys.storage.raft.client.Member;

/**
 * The response to {@code GET /admin/status}: one member's own view of the cluster.
 *
 * @param member this member. Its incarnation exists from the first start, even while it is blank
 * @param state {@code blank} (belongs to no cluster yet), {@code active}, {@code removed}, {@code
 *     fenced} (a forced recovery has replaced its cluster) or {@code copy} (runs on a copy of the
 *     data of a member elsewhere, and stays inactive)
 * @param clusterId absent while the member is blank
 * @param role {@code follower}, {@code pre-candidate}, {@code candidate}, {@code leader}, {@code
 *     learner}, {@code blank}, {@code removed}, {@code fenced} or {@code copy}
 * @param leader the leader of {@code term}, if known
 * @param configuration the effective configuration, which need not be committed
 * @param operatorEpoch the highest operator epoch that the member has seen
 * @param durableIndex the index up to which the member has fsynced its log
 * @param lastTerm the term of the entry at {@code lastIndex}
 * @param revision the revision of the latest mutating transaction that the member has applied
 * @param peers the progress of each other member; empty unless this member leads
 * @param mode the safety mode that the member was started with
 * @param violations the safety violations that the member has detected, such as those that the
 *     unsafe modes cause
 * @param featureLevel absent if the member's release predates feature levels
 * @param full why the member accepts no new data, and what to do; absent while there is room
 * @param tls absent if the member does not use TLS
 * @param copy present if the state is {@code copy}
 * @param standby absent if it would be {@link StandbyStatus#ORDINARY}
 * @param archive absent unless a log archiver has read from this member since the member started
 * @param portProblem why the member cannot open a port, and what to do; absent otherwise
 * @param fileProblem which TLS file or secrets file the member refuses, why, and what to do; absent
 *     otherwise
 * @param limitProblem which sizes do not fit the limits of the member's cgroup, and what to do;
 *     absent otherwise
 * @param transfers the snapshots that this leader is sending; absent if there are none
 * @param stateBytes the memory that the data takes; absent if the member has not loaded any
 * @param auth absent if the member's release cannot require authentication
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
@JsonIgnoreProperties(ignoreUnknown = true)
// Without this, Jackson would treat isLeader() as the getter of the field "leader".
@JsonAutoDetect(isGetterVisibility = JsonAutoDetect.Visibility.NONE)
public record NodeStatus(
    Member member,
    String state,
    Optional<UUID> clusterId,
    String role,
    long term,
    Optional<Member> leader,
    ConfigurationView configuration,
    long operatorEpoch,
    long commitIndex,
    long appliedIndex,
    long durableIndex,
    long lastIndex,
    long lastTerm,
    long snapshotIndex,
    long revision,
    List<Peer> peers,
    String mode,
    List<String> violations,
    Optional<FeatureLevel> featureLevel,
    Optional<String> full,
    Optional<Tls> tls,
    Optional<Copy> copy,
    Optional<StandbyStatus> standby,
    Optional<Archive> archive,
    Optional<String> portProblem,
    Optional<String> fileProblem,
    Optional<String> limitProblem,
    Optional<List<TransferStatus>> transfers,
    Optional<Long> stateBytes,
    Optional<Auth> auth) {

  /** Returns the snapshot that this leader is sending to a member, if any. */
  public Optional<TransferStatus> transferTo(Member receiver) {
    return transfers.orElse(List.of()).stream()
        .filter(it -> it.member().equals(receiver))
        .findAny();
  }

  public static final String BLANK = "blank";
  public static final String COPY = "copy";
  public static final String FENCED = "fenced";
  public static final String ACTIVE = "active";
  public static final String REMOVED = "removed";
  public static final String LEADER = "leader";

  /**
   * The leader's view of another member.
   *
   * @param replication {@code probe}, {@code replicate} or {@code snapshot}
   * @param matchIndex the index up to which the peer has stored the log durably
   * @param lag the number of entries by which the peer is behind the leader's last entry
   * @param active whether the leader has heard from the peer within the last election timeout
   * @param caughtUp whether the peer may become a voter: it is active, and its durable log is
   *     within the promotion lag
   * @param millisSinceContact the time since the peer's last message, or -1 if there was none
   */
  public record Peer(
      Member member,
      String replication,
      long matchIndex,
      long lag,
      boolean active,
      boolean caughtUp,
      long millisSinceContact) {}

  /**
   * The version of the rules by which all members execute commands.
   *
   * @param present the active level; 0 while the member is blank
   * @param highest the highest level that this member's release supports. The leader raises the
   *     active level when all members support a higher one
   */
  public record FeatureLevel(int present, int highest) {}

  /**
   * The member's TLS status.
   *
   * @param mode {@code both} (also accepts plain text) or {@code required}
   * @param notAfter when the member's certificate expires, such as {@code 2027-03-01T12:00:00Z}
   * @param digest identifies the certificates in use, and whether clients need one; absent up to
   *     release 0.3.0
   */
  public record Tls(String mode, String notAfter, Optional<String> digest) {}

  /**
   * The locations of copied data and of the original.
   *
   * @param home the namespace of the original
   * @param here the namespace in which this member runs
   */
  public record Copy(String home, String here) {}

  /**
   * The progress that a log archiver last reported to this member.
   *
   * @param archiver the ID with which that archiver was started; empty if it has none
   * @param until the archive has every write that was acknowledged before this time, by the
   *     archiver's clock, such as {@code 2027-03-01T12:00:00Z}
   * @param delayMillis how long ago {@code until} was. The value does not depend on the difference
   *     between two clocks
   * @param missingKey the start of a public key that opens stored files, and that the archiver
   *     lacks
   */
  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Archive(
      String archiver, String until, long delayMillis, Optional<String> missingKey) {}

  /**
   * The state of authentication on a member.
   *
   * @param required whether the member refuses clients while authentication is disabled
   * @param rootPasswordVersion the version in the last {@code root-password} call to this process,
   *     for as long as root can log in with that password
   */
  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Auth(boolean required, boolean enabled, Optional<String> rootPasswordVersion) {}

  public boolean isLeader() {
    return role.equals(LEADER);
  }
}
