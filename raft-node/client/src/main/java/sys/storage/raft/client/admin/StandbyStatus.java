package sys.storage.raft.client.admin;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Optional;

/**
 * What a member knows about its cluster's role as a primary or a standby.
 *
 * @param role {@link #PRIMARY}, {@link #STANDBY}, {@link #PROMOTING} or {@link #FENCED}
 * @param roleVersion increases with each change of the role; the compare-and-set token of {@code
 *     follow} and {@code promote}
 * @param epoch increases with each promotion; 0 until a standby has copied the data
 * @param accessVersion the {@link PrimaryAccess#version} that this member has stored
 * @param copying reported by the leader of a standby, also while the standby is being promoted
 * @param promotion how this cluster became the primary; present while the cluster has that role
 * @param diverged the latest writes that this cluster had to discard to follow its primary
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
@JsonIgnoreProperties(ignoreUnknown = true)
public record StandbyStatus(
    String role,
    long roleVersion,
    long epoch,
    Optional<String> accessVersion,
    Optional<Copying> copying,
    Optional<Promotion> promotion,
    Optional<Diverged> diverged) {
  /** The cluster accepts writes. */
  public static final String PRIMARY = "primary";

  /** The cluster copies the log of its primary, and refuses writes. */
  public static final String STANDBY = "standby";

  /** The cluster is taking over from its primary, and still refuses writes. */
  public static final String PROMOTING = "promoting";

  /** A standby has taken over from this cluster. The cluster refuses writes, and copies nothing. */
  public static final String FENCED = "fenced";

  /** The status of a cluster that has never been a standby or had one. */
  public static final StandbyStatus ORDINARY =
      new StandbyStatus(
          PRIMARY, 0, 0, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

  /**
   * The progress of a standby.
   *
   * @param state {@link #FOLLOWING}, {@link #LOADING}, {@link #DISCONNECTED} or {@link #REFUSED}
   * @param message a description of the state, with the next step if one is needed
   * @param delayMillis the standby has every write that the primary acknowledged this long ago;
   *     absent before the first copy
   * @param delayRevisions how far the standby is behind the primary's last known revision
   * @param etcd present if the primary is an etcd
   * @param takeover lets a person end a promotion without the primary's hand-over
   */
  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Copying(
      String state,
      String message,
      Optional<Long> delayMillis,
      long delayRevisions,
      Optional<EtcdSwitch> etcd,
      Optional<Confirmation> takeover) {
    /** The standby copies the primary's log. */
    public static final String FOLLOWING = "following";

    /** The standby loads a snapshot of the primary. */
    public static final String LOADING = "loading";

    /** The standby cannot copy at the moment, and keeps trying. */
    public static final String DISCONNECTED = "disconnected";

    /**
     * The cluster at the endpoints cannot be the primary of this one, or a switch from etcd cannot
     * go on. A person must act, as the message says.
     */
    public static final String REFUSED = "refused";
  }

  /**
   * How far the switch from an etcd has come.
   *
   * @param step {@link #NONE}, {@link #COMPARING}, {@link #STOPPING_WRITES}, {@link
   *     #AWAITING_SHUTDOWN} or {@link #UNDOING}
   * @param writesStopped whether etcd had an alarm of this cluster when the leader last asked, or
   *     the leader has tried to raise one since
   * @param check the leader's latest check; absent while it cannot copy
   * @param confirmation what a person may confirm at the moment
   */
  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record EtcdSwitch(
      String step,
      boolean writesStopped,
      Optional<EtcdCheckResult> check,
      Optional<Confirmation> confirmation) {
    /** No switch is in progress, and no earlier one has left an alarm in etcd. */
    public static final String NONE = "none";

    /** The cluster catches up and compares the two stores, while etcd accepts writes. */
    public static final String COMPARING = "comparing";

    /** The cluster stops etcd's writes, and takes the last revisions. etcd must keep running. */
    public static final String STOPPING_WRITES = "stopping-writes";

    /** The cluster has all of etcd's data, and takes over as soon as etcd is shut down. */
    public static final String AWAITING_SHUTDOWN = "awaiting-shutdown";

    /** A switch was undone, and the leader has not yet seen etcd without this cluster's alarm. */
    public static final String UNDOING = "undoing";
  }

  /**
   * A decision that only a person can make.
   *
   * @param code names the subject and the occasion, as in {@code shutdown-3fa2c1}
   * @param received whether the leader has the confirmation, but has not finished acting on it
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Confirmation(String code, boolean received) {}

  /**
   * The result of a promotion.
   *
   * @param revision the cluster has every write of the former primary up to this revision
   * @param lossless whether the former primary handed over, and had no later write
   * @param formerFenced whether the former primary has confirmed that it accepts no more writes.
   *     Until then, members need their {@link PrimaryAccess}
   * @param etcdRevision etcd's number for {@code revision}; present after a switch from etcd
   * @param etcdAnswersAt a URL at which this member finds the replaced etcd running
   */
  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Promotion(
      long revision,
      boolean lossless,
      boolean formerFenced,
      Optional<Long> etcdRevision,
      Optional<String> etcdAnswersAt) {

    /** Creates a result without etcd's number for the revision. */
    public Promotion(long revision, boolean lossless, boolean formerFenced) {
      this(revision, lossless, formerFenced, Optional.empty(), Optional.empty());
    }
  }

  /**
   * Writes that the primary does not have. {@code GET /admin/diverged} returns them.
   *
   * @param afterRevision the last revision that both clusters had
   * @param lastRevision the last revision that was discarded
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Diverged(long afterRevision, long lastRevision) {}
}
