package sys.storage.raftcluster.operator.pass.report;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.client.tls.TlsMode;
import sys.storage.raftcluster.api.Protection;
import sys.storage.raftcluster.operator.pass.reason.AuthReason;
import sys.storage.raftcluster.operator.pass.report.Conditions.Verdict;

/** Reports whether the members keep strangers out, from what they say about themselves. */
final class ClosedCondition {

  private static final String TYPE = "Closed";

  private ClosedCondition() {}

  static Condition of(ReportInputs it) {
    List<NodeStatus> members = TlsCondition.members(it.seen()).toList();
    if (members.isEmpty()) {
      return Conditions.unknown(it, TYPE, AuthReason.ACCESS_UNKNOWN, "no member answers");
    }
    Protection wanted = Protection.of(it.cluster());
    // A blank member serves no keys.
    List<NodeStatus> serving =
        members.stream().filter(node -> node.clusterId().isPresent()).toList();
    List<NodeStatus> judged = serving.isEmpty() ? members : serving;
    boolean logins = judged.stream().allMatch(ClosedCondition::requiresLogin);
    boolean closed =
        judged.stream().allMatch(node -> requiresLogin(node) || requiresCertificate(it, node));
    return Conditions.condition(it, TYPE, closed ? closed(it, wanted, logins) : open(wanted));
  }

  private static boolean requiresLogin(NodeStatus node) {
    return node.auth().filter(auth -> auth.enabled() || auth.required()).isPresent();
  }

  /** A member shows only a digest of its TLS files, which covers this setting. */
  private static boolean requiresCertificate(ReportInputs it, NodeStatus node) {
    Optional<NodeStatus.Tls> tls =
        node.tls().filter(own -> own.mode().equals(TlsMode.REQUIRED.wireName()));
    Optional<String> withoutCertificates =
        it.seen()
            .workload()
            .tls()
            .access()
            .identity()
            .map(files -> TlsFiles.digest(files.texts(), false));
    return Protection.of(it.cluster()).tls().clientCertificates()
        && tls.isPresent()
        && !tls.get().digest().equals(withoutCertificates);
  }

  private static Verdict closed(ReportInputs it, Protection wanted, boolean logins) {
    String text;
    if (!logins) {
      text = "clients need a certificate";
    } else if (wanted.auth().asked()) {
      text =
          "clients need a login: applications get one from a RaftUser, and root's is in the Secret "
              + wanted.auth().rootPasswordSecret().name();
    } else {
      text =
          "clients need a login, because authentication is on in the store. To turn it off, run kubectl raft etcdctl %s auth disable"
              .formatted(it.cluster().getMetadata().getName());
    }
    return new Verdict(true, AuthReason.LOGIN_REQUIRED, text);
  }

  private static Verdict open(Protection wanted) {
    return wanted.auth().asked() || wanted.tls().clientCertificates()
        ? new Verdict(
            false, AuthReason.CLOSING, "some members still serve clients without credentials")
        : new Verdict(
            false,
            AuthReason.OPEN_TO_ALL,
            "the cluster is open, so every pod can read and write all keys: give each application a RaftUser, and then set spec.access: closed");
  }
}
