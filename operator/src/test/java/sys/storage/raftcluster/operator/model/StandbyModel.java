package sys.storage.raftcluster.operator.model;

import java.util.Optional;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.AdminResult;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.client.admin.PromotionMode;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.client.admin.StandbyStatus.Copying;
import sys.storage.raft.client.admin.StandbyStatus.EtcdSwitch;
import sys.storage.raft.client.admin.StandbyStatus.Promotion;

/** The cluster's role as a standby or a primary, and the rules for the calls that change it. */
public final class StandbyModel {

  /** The member of this name rejects every access. */
  public String rejecting = "";

  /** The access that a member has accepted last. */
  public Optional<PrimaryAccess> lastAccess = Optional.empty();

  /** Whether the primary is an etcd. The cluster then has no data of its own. */
  public boolean etcd;

  /** Whether any spec has asked for a takeover without a confirmation. */
  public boolean promotionIsExplicit;

  /** The code that the user has confirmed last. */
  String annotated = "";

  private String received = "";
  private boolean alarm;
  private String role = StandbyStatus.PRIMARY;
  private long roleVersion;
  private long epoch;
  private Optional<Promotion> promotion = Optional.empty();

  public String role() {
    return role;
  }

  /** A promotion ends, or a former primary that is reachable again is fenced. */
  public void proceed(boolean primaryAnswers) {
    if (role.equals(StandbyStatus.PROMOTING)) {
      if (!primaryAnswers && !etcd && !mayTakeOver()) {
        return;
      }
      become(StandbyStatus.PRIMARY);
      epoch++;
      promotion = Optional.of(new Promotion(100, primaryAnswers, primaryAnswers));
    } else if (primaryAnswers) {
      alarm = false;
      promotion = promotion.map(it -> new Promotion(it.revision(), it.lossless(), true));
    }
  }

  /** The primary may only be cut off, so the spec or a person must have allowed a second one. */
  private boolean mayTakeOver() {
    boolean takesOver =
        received.equals(code())
            || lastAccess.flatMap(PrimaryAccess::promotion).orElse(PromotionMode.PLANNED)
                != PromotionMode.PLANNED;
    if (takesOver && !annotated.equals(code()) && !promotionIsExplicit) {
      throw new Broken(
          "TakeoversAreConfirmed", "the standby takes over, and its primary may accept writes too");
    }
    return takesOver;
  }

  String code() {
    return "takeover-" + roleVersion;
  }

  Answer<AdminResult.Standby> confirm(AdminRequest.Confirm request) {
    received = request.code();
    return done();
  }

  private Optional<StandbyStatus.Confirmation> takeover() {
    return Optional.of(new StandbyStatus.Confirmation(code(), received.equals(code())))
        .filter(_ -> !etcd && role.equals(StandbyStatus.PROMOTING));
  }

  /** Another cluster takes over, if this one is a primary. */
  void fence() {
    if (role.equals(StandbyStatus.PRIMARY) && !etcd) {
      become(StandbyStatus.FENCED);
    }
  }

  Optional<StandbyStatus> status(Disk disk) {
    Optional<Copying> copying =
        Optional.of(
                new Copying(
                    Copying.FOLLOWING, "following", Optional.of(20L), 1, etcdSwitch(), takeover()))
            .filter(_ -> copies());
    StandbyStatus status =
        disk.blank
            ? new StandbyStatus(
                StandbyStatus.PRIMARY,
                0,
                0,
                disk.access,
                Optional.empty(),
                Optional.empty(),
                Optional.empty())
            : new StandbyStatus(
                role, roleVersion, epoch, disk.access, copying, promotion, Optional.empty());
    return Optional.of(status).filter(it -> !it.equals(StandbyStatus.ORDINARY));
  }

  private Optional<EtcdSwitch> etcdSwitch() {
    String step =
        role.equals(StandbyStatus.PROMOTING) ? EtcdSwitch.AWAITING_SHUTDOWN : EtcdSwitch.UNDOING;
    return Optional.of(
            new EtcdSwitch(
                alarm ? step : EtcdSwitch.NONE, alarm, Optional.empty(), Optional.empty()))
        .filter(_ -> etcd);
  }

  boolean hasReplacedEtcd() {
    return etcd && promotion.isPresent();
  }

  Answer<AdminResult.Standby> store(Disk disk, Optional<PrimaryAccess> access) {
    if (disk.id.name().equals(rejecting)) {
      return ModelNode.refused(Problem.BAD_REQUEST);
    }
    boolean needed = copies() || promotion.filter(it -> !it.formerFenced()).isPresent();
    if (access.isEmpty() && needed) {
      throw new Broken("AccessStaysUntilFenced", disk + " loses its access in the role " + role);
    }
    if (etcd && role.equals(StandbyStatus.PROMOTING) && disk.access.isPresent()) {
      throw new Broken("UndoPrecedesAccess", disk + " gets another access during a switch");
    }
    disk.access = access.map(PrimaryAccess::version);
    lastAccess = access;
    return done();
  }

  Answer<AdminResult.Standby> follow(Disk leader, AdminRequest.Follow request) {
    if (leader.access.isEmpty() || request.expectedRoleVersion() != roleVersion) {
      return ModelNode.refused(Problem.NOT_YET);
    }
    if (hasReplacedEtcd()) {
      throw new Broken("SwitchIsFinal", "a cluster that has replaced etcd is to follow it again");
    }
    become(StandbyStatus.STANDBY);
    return done();
  }

  Answer<AdminResult.Standby> promote(AdminRequest.Promote request) {
    if (request.expectedRoleVersion() != roleVersion) {
      return ModelNode.refused(Problem.NOT_YET);
    }
    if (role.equals(StandbyStatus.FENCED)) {
      throw new Broken("FencedStaysFenced", "a fenced cluster is to be promoted");
    }
    if (role.equals(StandbyStatus.STANDBY)) {
      become(StandbyStatus.PROMOTING);
      alarm = etcd;
    }
    return done();
  }

  boolean copies() {
    return role.equals(StandbyStatus.STANDBY) || role.equals(StandbyStatus.PROMOTING);
  }

  private void become(String next) {
    role = next;
    roleVersion++;
    promotion = Optional.empty();
  }

  private static Answer<AdminResult.Standby> done() {
    return new Answer.Ok<>(new AdminResult.Standby(false, StandbyStatus.ORDINARY));
  }
}
