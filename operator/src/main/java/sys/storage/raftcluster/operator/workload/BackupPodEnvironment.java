package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.DestinationSpec;
import sys.storage.raftcluster.api.RaftClusterSpec;

/** The environment variables of a backup, drill, archive or restore pod. */
final class BackupPodEnvironment {

  static final String OWNER = "RAFT_BACKUP_OWNER";
  static final String ALLOW_UNCONFIRMED = "RAFT_BACKUP_ALLOW_UNCONFIRMED";
  static final String KEEP = "RAFT_BACKUP_KEEP";
  static final String CHECK = "RAFT_BACKUP_CHECK";
  static final String ARCHIVER = "RAFT_ARCHIVER_ID";
  static final String LINGER = "RAFT_ARCHIVE_LINGER_SECONDS";
  static final String KEEP_LAST = "RAFT_KEEP_LAST";
  static final String KEEP_DAYS = "RAFT_KEEP_DAYS";
  static final String INTERVAL = "RAFT_BACKUP_INTERVAL_HOURS";
  static final String AUTHORITIES = "RAFT_S3_CA";
  static final String PROBE = "RAFT_BACKUP_PROBE";

  /** What {@code spec.env} cannot set, even in a pod for which the operator does not set it. */
  private static final Set<String> RESERVED =
      Set.of(
          OWNER,
          ALLOW_UNCONFIRMED,
          KEEP,
          CHECK,
          ARCHIVER,
          LINGER,
          KEEP_LAST,
          KEEP_DAYS,
          INTERVAL,
          AUTHORITIES,
          PROBE,
          JvmMemoryBudget.HEAP,
          JvmMemoryBudget.DATA,
          JvmMemoryBudget.JVM);

  private static final List<String> KEYS =
      List.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN");

  private static final List<String> AZURE_KEYS =
      List.of("AZURE_STORAGE_KEY", "AZURE_STORAGE_SAS_TOKEN");

  private BackupPodEnvironment() {}

  /**
   * Returns the variables. The credentials come last, because the kubelet expands references only
   * to earlier variables. An entry of {@code spec.env} can thus refer to another, as in a member's
   * pod, but not to a key of the bucket.
   *
   * @param settings the variables for the pod's command
   */
  static List<EnvVar> of(
      RaftClusterSpec spec,
      BackupPodNeeds needs,
      Map<String, String> settings,
      DestinationSpec destination) {
    var own = new ArrayList<EnvVar>();
    new TreeMap<>(settings).forEach((name, value) -> own.add(text(name, value)));
    // A pod without credentials must not fall back to those of its Kubernetes node.
    own.add(text("AWS_EC2_METADATA_DISABLED", "true"));
    own.addAll(needs.memory());
    own.addAll(JvmMemoryBudget.jvmOptions(own));
    String secret = destination.credentialsSecret();
    if (!secret.isEmpty()) {
      (destination.onAzure() ? AZURE_KEYS : KEYS).forEach(key -> own.add(credential(secret, key)));
    }
    Stream<EnvVar> users =
        spec.env().stream()
            .filter(it -> !RESERVED.contains(it.getName()))
            .filter(it -> own.stream().noneMatch(set -> set.getName().equals(it.getName())));
    return Stream.concat(users, own.stream()).toList();
  }

  static EnvVar text(String name, String value) {
    return new EnvVarBuilder().withName(name).withValue(literal(value)).build();
  }

  /** Escapes text, so that the kubelet does not replace {@code $(NAME)} with a variable. */
  static String literal(String text) {
    return text.replace("$", "$$");
  }

  private static EnvVar credential(String secret, String key) {
    return new EnvVarBuilder()
        .withName(key)
        .withNewValueFrom()
        .withNewSecretKeyRef()
        .withName(secret)
        .withKey(key)
        .withOptional(key.equals(KEYS.getLast()) || AZURE_KEYS.contains(key))
        .endSecretKeyRef()
        .endValueFrom()
        .build();
  }
}
