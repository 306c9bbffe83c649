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
 * Answer of {@code GET /admin/status}: what this node itself knows.
 *
 * @param member this node; its incarnation exists from the first start on, also while it is blank
 * @param state {@code blank} (belongs to no cluster yet), {@code active}, {@code removed} or {@code
 *     copy} (of a member's data that are at home elsewhere: it takes part in nothing)
 * @param clusterId absent while blank
 * @param role {@code follower}, {@code pre-candidate}, {@code candidate}, {@code leader}, {@code
 *     learner}, {@code blank}, {@code removed} or {@code copy}
 * @param leader the leader of {@code term}, if known
 * @param configuration the effective configuration, which need not be committed
 * @param operatorEpoch highest operator epoch seen
 * @param durableIndex fsynced here up to this index
 * @param lastTerm term of the entry at {@code lastIndex}
 * @param revision number of the latest mutating transaction applied here
 * @param peers progress of each other member; empty unless this node leads
 * @param mode safety mode that the node was started with
 * @param violations what the unsafe modes broke
 * @param featureLevel absent in the status of a release that knows no levels
 * @param full why this node takes no new data, and what to do; absent while there is room
 * @param tls absent while the node speaks plain text alone
 * @param copy present in the state of that name
 * @param standby absent where it would be {@link StandbyStatus#ORDINARY}
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
@JsonIgnoreProperties(ignoreUnknown = true)
// isLeader() is no field: it would take the place of "leader".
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
    Optional<StandbyStatus> standby) {

  /** The status of a member whose cluster never was a standby and never had one. */
  public NodeStatus(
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
      Optional<Copy> copy) {
    this(
        member,
        state,
        clusterId,
        role,
        term,
        leader,
        configuration,
        operatorEpoch,
        commitIndex,
        appliedIndex,
        durableIndex,
        lastIndex,
        lastTerm,
        snapshotIndex,
        revision,
        peers,
        mode,
        violations,
        featureLevel,
        full,
        tls,
        copy,
        Optional.empty());
  }

  /** Returns this status with the cluster's role as a primary or a standby. */
  public NodeStatus with(StandbyStatus status) {
    return new NodeStatus(
        member,
        state,
        clusterId,
        role,
        term,
        leader,
        configuration,
        operatorEpoch,
        commitIndex,
        appliedIndex,
        durableIndex,
        lastIndex,
        lastTerm,
        snapshotIndex,
        revision,
        peers,
        mode,
        violations,
        featureLevel,
        full,
        tls,
        copy,
        Optional.of(status).filter(it -> !it.equals(StandbyStatus.ORDINARY)));
  }

  /** The status of a release that knows no feature levels. */
  public NodeStatus(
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
      List<String> violations) {
    this(
        member,
        state,
        clusterId,
        role,
        term,
        leader,
        configuration,
        operatorEpoch,
        commitIndex,
        appliedIndex,
        durableIndex,
        lastIndex,
        lastTerm,
        snapshotIndex,
        revision,
        peers,
        mode,
        violations,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  public static final String BLANK = "blank";
  public static final String COPY = "copy";
  public static final String ACTIVE = "active";
  public static final String REMOVED = "removed";
  public static final String LEADER = "leader";

  /**
   * @param replication {@code probe}, {@code replicate} or {@code snapshot}
   * @param matchIndex durable at the peer up to here
   * @param lag entries that the peer is behind the leader's last
   * @param active heard from within the last election timeout
   * @param caughtUp may become a voter: active, durable, and within the promotion lag
   * @param millisSinceContact since its last message; -1 when there was none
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
   * Rules by which all members execute commands.
   *
   * @param present the level in force; 0 while blank
   * @param highest the highest level that this node's release knows; the leader raises the level in
   *     force when all members know a higher one
   */
  public record FeatureLevel(int present, int highest) {}

  /**
   * How the node speaks TLS.
   *
   * @param mode {@code both}: it takes plain text as well; {@code required}
   * @param notAfter when the certificate that it shows runs out, such as {@code
   *     2027-03-01T12:00:00Z}
   */
  public record Tls(String mode, String notAfter) {}

  /**
   * Where the data of a copy are.
   *
   * @param home namespace of the original
   * @param here namespace of this node
   */
  public record Copy(String home, String here) {}

  public boolean isLeader() {
    return role.equals(LEADER);
  }
}
