package sys.storage.raft.engine.standby.etcd;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import sys.storage.raft.client.admin.EtcdCheckResult;
import sys.storage.raft.client.admin.EtcdCheckResult.Finding;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.engine.admin.remedy.Remedy;
import sys.storage.raft.engine.standby.Confirmations;
import sys.storage.raft.engine.standby.LocalClusterAccess;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.standby.lineage.EtcdFindings;
import sys.storage.raft.engine.state.standby.lineage.EtcdFindings.Risk;
import sys.storage.raft.etcd.api.AlarmMember;
import sys.storage.raft.etcd.api.AlarmType;
import sys.storage.raft.etcd.api.RangeRequest;

/** One check of whether a switch from etcd is safe. It changes nothing in either store. */
public final class EtcdCheck {
  /**
   * A request raises NOSPACE if it would exceed the quota, even while writes are stopped. This room
   * exceeds the largest request that etcd recommends.
   */
  private static final long ROOM_BYTES = 11 << 20;

  private final LocalClusterAccess cluster;
  private final EtcdFindings known;
  private final EtcdSurvey survey;
  private final Set<AlarmMember> alarms;
  private final List<Finding> findings = new ArrayList<>();
  private final Set<Risk> openRisks = EnumSet.noneOf(Risk.class);
  private final long firstWatched;

  private EtcdCheck(LocalClusterAccess cluster, EtcdSurvey survey, Set<AlarmMember> alarms) {
    this.cluster = cluster;
    this.known = cluster.state().lineage().etcdFindings();
    this.firstWatched = EtcdRevisions.toEtcd(cluster.state().firstWatched());
    this.survey = survey;
    this.alarms = alarms;
  }

  /** Makes every call that a switch needs, and judges the answers. */
  public static EtcdCheck withRehearsal(LocalClusterAccess cluster, EtcdClient etcd)
      throws IOException, InterruptedException {
    EtcdCheck check = of(cluster, etcd);
    if (check.survey.proxies().isEmpty()) {
      var _ = etcd.leases(etcd.leaseIds().stream().limit(1).toList());
      var _ = etcd.users();
      var _ = etcd.refusesWrites();
      new SwitchAlarms(cluster).rehearse(etcd);
    }
    return check;
  }

  /** Leaves out the rehearsal, whose calls would fill etcd's log if they were repeated for days. */
  static EtcdCheck of(LocalClusterAccess cluster, EtcdClient etcd)
      throws IOException, InterruptedException {
    EtcdClient.Head head = etcd.head();
    var check =
        new EtcdCheck(
            cluster,
            EtcdSurvey.take(etcd, head.clusterId()),
            new SwitchAlarms(cluster).others(etcd.alarms()));
    check.judgeCluster(head);
    check.judgeAlarms();
    EtcdClient.AuthState auth = etcd.authState();
    check.judgeAccounts(auth);
    check.judgeAccess(auth);
    check.judgeMembers();
    check.judgeV2Keys();
    check.judgeAddresses();
    check.judgeWatches(etcd, head);
    return check;
  }

  public EtcdCheckResult result() {
    String releases =
        survey.answers().values().stream()
            .map(it -> it.release().toString())
            .distinct()
            .sorted()
            .collect(Collectors.joining(" and "));
    return new EtcdCheckResult(
        "checked etcd %s, whose watches can resume here from revision %d on"
            .formatted(releases, firstWatched),
        findings,
        openRisks.isEmpty()
            ? Optional.empty()
            : Optional.of(Confirmations.Subject.RISK.code(cluster.id(), openRisks)));
  }

  Set<Risk> openRisks() {
    return openRisks;
  }

  EtcdSurvey survey() {
    return survey;
  }

  /** The alarms that this cluster has not raised. */
  Set<AlarmMember> alarms() {
    return alarms;
  }

  private void judgeCluster(EtcdClient.Head head) throws InterruptedException {
    if (cluster
        .state()
        .lineage()
        .etcd()
        .filter(it -> it.clusterId() != head.clusterId())
        .isPresent()) {
      add(
          Finding.BLOCKER,
          "the endpoints lead to another etcd than the one that was copied: correct them");
    }
    for (String proxy : survey.proxies()) {
      add(
          Finding.BLOCKER,
          proxy + " is etcd's gRPC proxy, which hides the members: follow their own client URLs");
    }
  }

  private void judgeAlarms() {
    for (AlarmMember alarm : alarms) {
      // Two clusters must not both continue one etcd's revisions, and none those of a damaged etcd.
      if (alarm.getAlarm() == AlarmType.CORRUPT) {
        add(
            Finding.BLOCKER,
            "etcd has a CORRUPT alarm for the member ID %s, so it is damaged, or another cluster is switching from it: find the cause before you run etcdctl alarm disarm"
                .formatted(Long.toUnsignedString(alarm.getMemberID())));
      }
    }
    if (alarms.stream().anyMatch(it -> it.getAlarm() == AlarmType.NOSPACE)) {
      spaceFinding(
          "etcd has a NOSPACE alarm",
          "compact and defragment etcd or raise its quota, and run etcdctl alarm disarm");
    }
  }

  private void judgeAccounts(EtcdClient.AuthState auth) {
    List<String> open =
        survey.answers().values().stream()
            .map(EtcdClient.MemberStatus::release)
            .filter(EtcdRelease::alarmOpensAccounts)
            .map(EtcdRelease::toString)
            .distinct()
            .toList();
    if (auth.enabled() && !open.isEmpty()) {
      risk(
          Risk.OPEN_ACCOUNTS,
          "while the switch stops its writes, etcd %s lets callers without a login change users and roles: upgrade all its members to %s or later, or move by a snapshot file (docs/use/moving-from-etcd.md#from-a-snapshot-file)"
              .formatted(String.join(" and ", open), EtcdRelease.KEEPS_PERMISSIONS));
    }
    if (auth.revision().isEmpty() && !cluster.state().rights().accounts().users().isEmpty()) {
      risk(
          Risk.UNKNOWN_PASSWORDS,
          "this etcd does not show whether a password has changed since the copy: let the members read /metrics at its endpoints, or upgrade it");
    }
  }

  /** Says where this cluster asks more of a client than etcd does. */
  private void judgeAccess(EtcdClient.AuthState auth) {
    if (cluster.state().rights().isAuthRequired()) {
      if (auth.enabled()) {
        add(
            Finding.WARNING,
            "at the switch, root gets this cluster's password: if that differs from etcd's, it locks out the clients that log in as root");
      } else {
        add(
            Finding.BLOCKER,
            "the switch would lock out etcd's clients, because they have no logins, and this cluster requires them: enable authentication in etcd, or open this cluster. "
                + Remedy.OPEN_CLUSTER.text());
      }
    }
    if (!cluster.requiresTls()) {
      return;
    }
    if (EtcdSurvey.urls(survey.members()).stream().allMatch(url -> url.startsWith("https://"))) {
      add(
          Finding.WARNING,
          "the switch locks out etcd's clients unless they accept this cluster's certificate: it must be from a CA that they trust, and cover the address that they call");
    } else {
      add(
          Finding.BLOCKER,
          "the switch would lock out etcd's clients that use plain text, because this cluster requires TLS: turn it on after the move. "
              + Remedy.ALLOW_PLAIN_TEXT.text());
    }
  }

  private void judgeMembers() {
    for (EtcdClient.Member member : survey.members()) {
      Optional<EtcdClient.MemberStatus> status = survey.statusOf(member);
      if (status.isPresent()) {
        judgeRoom(member, status.get().roomBytes());
        continue;
      }
      String silent =
          describe(member)
              + " does not answer, so its release and its quota are unknown: start it, remove it, or add a URL that reaches it to the endpoints";
      if (survey.mayObeyOnlyLatestAlarm()) {
        risk(Risk.UNCHECKED_MEMBER, silent);
      } else {
        add(Finding.WARNING, silent);
      }
    }
  }

  private void judgeV2Keys() throws InterruptedException {
    if (survey.answers().values().stream().noneMatch(EtcdClient.MemberStatus::hasV2Keys)) {
      return;
    }
    String text =
        "etcd has keys in its v2 API, which this cluster neither copies nor serves: move their clients to the v3 API, and delete those keys or remove --enable-v2";
    if (known.acceptedRisks().contains(Risk.V2_KEYS)
        || cluster.supports(FeatureLevel.V2_KEYS_ACCEPTED.number())) {
      risk(Risk.V2_KEYS, text);
    } else {
      add(
          Finding.BLOCKER,
          text
              + ". To accept their loss, all members of this cluster must be running and upgraded");
    }
  }

  private void judgeRoom(EtcdClient.Member member, OptionalLong room) {
    if (room.isEmpty()) {
      spaceFinding(
          describe(member) + " does not show its quota",
          "let the members read /metrics at its client URL");
    } else if (room.getAsLong() < ROOM_BYTES) {
      spaceFinding(
          "%s is less than %d MiB below its quota".formatted(describe(member), ROOM_BYTES >> 20),
          "compact and defragment it, or raise --quota-backend-bytes");
    }
  }

  private void spaceFinding(String fact, String remedy) {
    if (survey.mayObeyOnlyLatestAlarm()) {
      risk(
          Risk.LOST_DELETIONS,
          "%s. Before 3.6, a NOSPACE alarm can let changes through during the switch, and those may be lost: %s. Or upgrade etcd to 3.6, or move by a snapshot file"
              .formatted(fact, remedy));
    } else {
      add(
          Finding.WARNING,
          "%s, so it may still refuse writes after an undo: %s".formatted(fact, remedy));
    }
  }

  private void judgeAddresses() {
    List<String> hidden =
        survey.members().stream()
            .filter(it -> survey.addressOf(it, known.addresses()).isEmpty())
            .map(EtcdCheck::describe)
            .toList();
    if (!hidden.isEmpty()) {
      add(
          Finding.WARNING,
          "the leader cannot see the end of %s: let each advertise a URL of its own that the leader can reach, or be ready to confirm the shutdown"
              .formatted(String.join(", ", hidden)));
    }
    if (!survey.members().isEmpty()) {
      add(
          Finding.WARNING,
          "clients that sync their endpoints call only %s: unless these URLs will lead to this cluster, turn that off before the switch (AutoSyncInterval in Go's client)"
              .formatted(String.join(", ", EtcdSurvey.urls(survey.members()))));
    }
  }

  private void judgeWatches(EtcdClient etcd, EtcdClient.Head head)
      throws IOException, InterruptedException {
    // A watch resumes after a revision that its client has read.
    long lacking = Math.min(firstWatched - 2, head.revision());
    if (lacking >= EtcdRevisions.FIRST && canRead(etcd, lacking)) {
      add(
          Finding.WARNING,
          "etcd has older history than this cluster, so a watch or a waiting lock whose last event precedes revision %d fails as compacted: restart such clients before the switch, or follow with a new cluster that has more memory and a history retention above zero"
              .formatted(firstWatched - 1));
    }
  }

  private static boolean canRead(EtcdClient etcd, long revision)
      throws IOException, InterruptedException {
    try {
      var _ =
          etcd.range(
              RangeRequest.newBuilder()
                  .setKey(ByteString.copyFrom(new byte[1]))
                  .setCountOnly(true)
                  .setRevision(revision)
                  .build());
      return true;
    } catch (EtcdClient.Compacted _) {
      return false;
    }
  }

  private static String describe(EtcdClient.Member member) {
    return "etcd's member %x%s"
        .formatted(
            member.id(),
            member.clientUrls().stream().findFirst().map(url -> " at " + url).orElse(""));
  }

  private void risk(Risk risk, String text) {
    if (known.acceptedRisks().contains(risk)) {
      add(Finding.WARNING, "this risk was accepted: " + text);
    } else {
      openRisks.add(risk);
      add(Finding.RISK, text);
    }
  }

  private void add(String severity, String text) {
    findings.add(new Finding(severity, text));
  }
}
