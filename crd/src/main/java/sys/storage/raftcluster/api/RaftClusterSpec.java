package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.model.annotation.SpecReplicas;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import sys.storage.raft.client.settings.SettingLimits;

/**
 * What a user asks for. The API server has checked and defaulted it; a field that has no default
 * and was not given is empty, never null.
 */
@ValidationRule(
    value = "self.safetyMode == 'safe' || self.acknowledgeUnsafe",
    fieldPath = ".acknowledgeUnsafe",
    messageExpression =
        "'safetyMode ' + self.safetyMode + ' loses acknowledged writes by design: set"
            + " acknowledgeUnsafe: true to run it, or use safetyMode: safe'")
@ValidationRule(
    value = "self.safetyMode == 'safe' || !has(self.replicaOf)",
    fieldPath = ".replicaOf",
    messageExpression =
        "'replicaOf cannot be used with safetyMode ' + self.safetyMode + ': a standby needs"
            + " safetyMode: safe'")
public record RaftClusterSpec(
    @JsonPropertyDescription(
            "Number of voting members, 1 to 9. The value 0 hibernates the cluster: its pods are"
                + " deleted, and its volumes and membership are kept")
        @Default("3")
        @SpecReplicas
        @ValidationRule(
            value = "self >= 0 && self <= 9",
            messageExpression = "'replicas %d is outside 0..9'.format([self])")
        int replicas,
    @JsonPropertyDescription("Container image of the members, for example local/raft-node:latest")
        @Required
        @Size(min = 1, max = 512)
        String image,
    @JsonPropertyDescription(
            "Size of each member's volume, for example 1Gi. A smaller size needs replaceVolumes")
        @Default("1Gi")
        @Size(max = 32)
        @ValidationRule(
            value = "isQuantity(self) &&" + " !quantity(self).isLessThan(quantity('1Ki'))",
            messageExpression = "'storageSize ' + self + ' is not a size like 1Gi'")
        String storageSize,
    @JsonPropertyDescription(
            "Storage class of the volumes. If unset, new volumes get the default class, and"
                + " existing ones keep theirs. A move to another class needs replaceVolumes")
        @Size(max = 253)
        String storageClassName,
    @JsonPropertyDescription(
            "Interval between a member's snapshots, for example 30s. A store above 32 MiB saves less often")
        @Default("30s")
        @Size(max = 16)
        @ValidationRule(
            value = "self.matches('^[1-9][0-9]{0,5}(ms|s|m|h)$')",
            messageExpression =
                "'snapshotInterval ' + self + ' is not a number with one of the units ms, s, m, h,"
                    + " for example 30s'")
        @ValidationRule(
            value =
                "!self.matches('^[1-9][0-9]{0,5}(ms|s|m|h)$') || (duration(self) >= duration('"
                    + RaftClusterSpec.SHORTEST_SNAPSHOT_INTERVAL
                    + "') && duration(self) <= duration('"
                    + RaftClusterSpec.LONGEST_SNAPSHOT_INTERVAL
                    + "'))",
            messageExpression =
                "'snapshotInterval ' + self + ' is outside "
                    + RaftClusterSpec.SHORTEST_SNAPSHOT_INTERVAL
                    + ".."
                    + RaftClusterSpec.LONGEST_SNAPSHOT_INTERVAL
                    + "'")
        String snapshotInterval,
    @JsonPropertyDescription("Raft's election timeout in milliseconds, 100 to 10000")
        @Default("300")
        @ValidationRule(
            value =
                "self >= "
                    + SettingLimits.SHORTEST_ELECTION_TIMEOUT_MILLIS
                    + " && self <= "
                    + SettingLimits.LONGEST_ELECTION_TIMEOUT_MILLIS,
            messageExpression =
                "'electionTimeoutMs %d is outside "
                    + SettingLimits.SHORTEST_ELECTION_TIMEOUT_MILLIS
                    + ".."
                    + SettingLimits.LONGEST_ELECTION_TIMEOUT_MILLIS
                    + "'.format([self])")
        int electionTimeoutMs,
    @JsonPropertyDescription(
            "How membership changes are performed. The mode safe uses learners and joint"
                + " consensus. Each unsafe mode breaks one safety rule, to demonstrate why the"
                + " rule is needed")
        @Default("safe")
        @ValidationRule(
            value = "self == oldSelf",
            messageExpression =
                "'safetyMode is ' + oldSelf + ' and cannot be changed to ' + self + ': create a new"
                    + " RaftCluster instead'")
        SafetyMode safetyMode,
    @JsonPropertyDescription(
            "Must be true to use an unsafe mode. Unsafe modes lose acknowledged writes")
        @Default("false")
        boolean acknowledgeUnsafe,
    @JsonPropertyDescription("Limits on membership changes") ReconfigSpec reconfig,
    @JsonPropertyDescription("The operator changes nothing while this is true") @Default("false")
        boolean paused,
    @JsonPropertyDescription(
            "Keep the PersistentVolumeClaims of removed members, which you must then delete before a scale-out. Healing and replaceVolumes delete a replaced member's claim, but keep its PersistentVolume. Deleting the cluster keeps the claims in any case")
        @Default("false")
        boolean retainStorage,
    @JsonPropertyDescription("Resource requests and limits of the member container")
        @ValidationRule(
            value =
                "['cpu', 'memory', 'ephemeral-storage'].all(r, (!has(self.limits) || !(r in"
                    + " self.limits) || isQuantity(string(self.limits[r]))) &&"
                    + " (!has(self.requests) || !(r in self.requests) ||"
                    + " isQuantity(string(self.requests[r]))))",
            message =
                "resources contains an invalid quantity: use values such as 500m for cpu or 512Mi"
                    + " for memory")
        @ValidationRule(
            value =
                "!has(self.limits) || !('memory' in self.limits) ||"
                    + " !isQuantity(string(self.limits['memory'])) ||"
                    + " !quantity(string(self.limits['memory'])).isLessThan(quantity('1Mi'))",
            messageExpression =
                "'a memory limit of ' + string(self.limits['memory']) + ' is less than a"
                    + " mebibyte: use the unit Mi, as in 512Mi'")
        ResourceRequirements resources,
    @JsonPropertyDescription("Scheduling affinity of the pods") Affinity affinity,
    @JsonPropertyDescription("Tolerations of the pods") List<Toleration> tolerations,
    @JsonPropertyDescription("Topology spread constraints of the pods")
        List<TopologySpreadConstraint> topologySpreadConstraints,
    @JsonPropertyDescription(
            "Additional labels for the pods. The operator's own labels take precedence")
        Map<String, String> podLabels,
    @JsonPropertyDescription("Additional annotations for the pods")
        Map<String, String> podAnnotations,
    @JsonPropertyDescription(
            "Labels for every object that the operator creates. The operator's own labels take"
                + " precedence")
        Map<String, String> labels,
    @JsonPropertyDescription("Annotations for every object that the operator creates")
        Map<String, String> annotations,
    @JsonPropertyDescription("Secrets with the credentials for pulling the image")
        List<LocalObjectReference> imagePullSecrets,
    @JsonPropertyDescription("Priority class of the pods") @Size(max = 253)
        String priorityClassName,
    @JsonPropertyDescription(
            "Security context of the pods. Replaces the default, which runs as user and group"
                + " 65532")
        PodSecurityContext podSecurityContext,
    @JsonPropertyDescription(
            "Security context of the member container. Replaces the default: no privileges, no"
                + " capabilities and a read-only root file system")
        SecurityContext securityContext,
    @JsonPropertyDescription("Additional environment variables for the member container")
        @Size(max = 64)
        @ValidationRule(
            value =
                "self.all(e, !(e.name in '" + RaftClusterSpec.RESERVED_NAMES + "'.split(', ')))",
            // The API server would not bear the cost of naming just the one that is set.
            message =
                "env must not set " + RaftClusterSpec.RESERVED_NAMES + ": the operator sets them")
        @ValidationRule(
            value =
                "self.all(e, e.name != 'RAFT_LOG_LEVEL' || !has(e.value) || e.value in '"
                    + SettingLimits.LOG_LEVELS
                    + "'.split(', '))",
            message = "RAFT_LOG_LEVEL in env is not one of " + SettingLimits.LOG_LEVELS)
        @ValidationRule(
            value =
                "self.all(e, e.name != 'RAFT_LOG_FORMAT' || !has(e.value) || e.value in '"
                    + SettingLimits.LOG_FORMATS
                    + "'.split(', '))",
            message = "RAFT_LOG_FORMAT in env is not one of " + SettingLimits.LOG_FORMATS)
        @ValidationRule(
            value =
                "self.all(e, e.name != 'RAFT_FAULT_INJECTION' || !has(e.value) || e.value in"
                    + " ['true', 'false'])",
            message = "RAFT_FAULT_INJECTION in env must be true or false")
        @ValidationRule(
            value =
                "self.all(e, e.name != 'RAFT_HISTORY_REVISIONS' || !has(e.value) || (int(e.value)"
                    + " >= 0 && int(e.value) <= "
                    + SettingLimits.MOST_HISTORY_REVISIONS
                    + "))",
            message =
                "RAFT_HISTORY_REVISIONS in env is not a number from 0 to "
                    + SettingLimits.MOST_HISTORY_REVISIONS)
        List<EnvVar> env,
    @JsonPropertyDescription(
            "The certificate for member and client connections. If unset, the operator issues one for a closed cluster, and an open one uses plain text. It can change while the cluster is running")
        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = TlsSpec.class)
        TlsSpec tls,
    @JsonPropertyDescription("Backup destination and schedule")
        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = BackupSpec.class)
        BackupSpec backup,
    @JsonPropertyDescription(
            "Backup from which a new cluster is restored. Used only once, when the cluster is"
                + " created")
        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = RestoreSpec.class)
        RestoreSpec restoreFrom,
    @JsonPropertyDescription(
            "Number of read replicas, 0 to 32. A read replica serves reads and never votes. The"
                + " Service NAME-read routes to the read replicas")
        @Default("0")
        @ValidationRule(
            value = "self >= 0 && self <= 32",
            messageExpression = "'readReplicas %d is outside 0..32'.format([self])")
        int readReplicas,
    @JsonPropertyDescription(
            "Makes the cluster a read-only standby that copies another cluster, the primary."
                + " Remove the field to promote the standby")
        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = ReplicaOfSpec.class)
        ReplicaOfSpec replicaOf,
    @JsonPropertyDescription(
            "Lets the operator replace a member whose Kubernetes node stays down, and move voters out of a node or zone that holds a majority. Off if unset. A member whose volume was deleted, or was local to a deleted node, is replaced in any case")
        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = HealingSpec.class)
        HealingSpec healing,
    @JsonPropertyDescription(
            "How long the members keep past revisions for reads and watches, within a quarter of"
                + " their memory for data. If unset, 10m. A change restarts the members one by one")
        @Size(max = 16)
        @ValidationRule(
            value =
                "self.matches('^[0-9]{1,5}(s|m|h)$') && duration(self) <= duration('"
                    + RaftClusterSpec.LONGEST_HISTORY_RETENTION
                    + "')",
            messageExpression =
                "'historyRetention ' + self + ' is not a number with one of the units s, m, h"
                    + " in 0s.."
                    + RaftClusterSpec.LONGEST_HISTORY_RETENTION
                    + ", for example 10m'")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String historyRetention,
    @JsonPropertyDescription("Type and annotations of the Service NAME-client")
        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = ClientServiceSpec.class)
        ClientServiceSpec clientService,
    @JsonPropertyDescription(
            "Requires a login, with root's password from your Secret. If unset, the operator generates the Secret NAME-raft-root for a closed cluster, unless tls.clientCertificates is true")
        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = AuthSpec.class)
        AuthSpec auth,
    @JsonPropertyDescription(
            "Permits a change of storageClassName and a smaller storageSize. The operator then"
                + " replaces the members and their volumes one at a time. Off if unset")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        boolean replaceVolumes,
    @JsonPropertyDescription(
            "Maximum number of comparisons, and of operations in each branch, in a transaction of"
                + " the etcd API. If unset, 128. A change restarts the members one by one")
        @ValidationRule(
            value = "self >= 1 && self <= " + SettingLimits.MOST_TXN_OPERATIONS,
            messageExpression =
                "'maxTxnOps %d is outside 1.."
                    + SettingLimits.MOST_TXN_OPERATIONS
                    + "'.format([self])")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        int maxTxnOps,
    @JsonPropertyDescription(
            "Interval between progress notifications to etcd watches that ask for them. If unset,"
                + " 10m. A change restarts the members one by one")
        @Size(max = 16)
        @ValidationRule(
            value =
                "self.matches('^[0-9]{1,5}(ms|s|m|h)$') && duration(self) >= duration('"
                    + SettingLimits.SHORTEST_PROGRESS_INTERVAL_MILLIS
                    + "ms') && duration(self) <= duration('"
                    + SettingLimits.LONGEST_PROGRESS_INTERVAL_HOURS
                    + "h')",
            messageExpression =
                "'watchProgressNotifyInterval ' + self + ' is not a number with one of the units"
                    + " ms, s, m, h in "
                    + SettingLimits.SHORTEST_PROGRESS_INTERVAL_MILLIS
                    + "ms.."
                    + SettingLimits.LONGEST_PROGRESS_INTERVAL_HOURS
                    + "h, for example 5s'")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String watchProgressNotifyInterval,
    @JsonPropertyDescription(
            "Extra port of each pod, named metrics, for /livez, /readyz and /metrics without TLS"
                + " and logins. Off if unset. A change restarts the members one by one")
        @ValidationRule(
            value = "self >= 1024 && self <= 65535",
            messageExpression = "'metricsPort %d is outside 1024..65535'.format([self])")
        @ValidationRule(
            value = "!(self in [2379, 8080, 9000, 9090])",
            messageExpression =
                "'metricsPort %d is used by another API of the members: choose another port, such"
                    + " as 2381'.format([self])")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        int metricsPort,
    @JsonPropertyDescription(
            "Who may use the cluster. closed: the members require TLS and a login, and the operator"
                + " generates what tls and auth leave unset. open: they have only the protection that"
                + " tls and auth ask for. If unset, a new cluster is closed, and a running one keeps"
                + " its mode")
        @Size(max = 8)
        @ValidationRule(
            value = "self in ['closed', 'open']",
            messageExpression = "'access ' + self + ' is unknown: use closed or open'")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String access,
    @JsonPropertyDescription(
            "Other namespaces that may have RaftUsers of this cluster, and the keys that they get. The first grant that matches a namespace applies. The cluster must require a login")
        @Size(max = 64)
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<GrantSpec> grants) {

  /** Variables of a node's container that only the operator sets. */
  public static final String RESERVED_NAMES =
      "RAFT_NAME, RAFT_PLACE, RAFT_BIND_ADDRESS, RAFT_DATA_DIR, RAFT_PEER_HOST, RAFT_CLIENT_PORT,"
          + " RAFT_ETCD_PORT, RAFT_PEER_PORT, RAFT_ADMIN_PORT, RAFT_ADMIN_SECRETS,"
          + " RAFT_TLS_DIR, RAFT_ELECTION_TIMEOUT_MILLIS, RAFT_SNAPSHOT_INTERVAL,"
          + " RAFT_HISTORY_RETENTION, RAFT_SAFETY_MODE, RAFT_READ_REPLICA";

  private static final String SHORTEST_SNAPSHOT_INTERVAL =
      SettingLimits.SHORTEST_SNAPSHOT_INTERVAL_MILLIS + "ms";
  private static final String LONGEST_SNAPSHOT_INTERVAL =
      SettingLimits.LONGEST_SNAPSHOT_INTERVAL_HOURS + "h";
  private static final String LONGEST_HISTORY_RETENTION =
      SettingLimits.LONGEST_HISTORY_RETENTION_HOURS + "h";

  public RaftClusterSpec {
    image = image == null ? "" : image;
    storageSize = storageSize == null ? "1Gi" : storageSize;
    storageClassName = storageClassName == null ? "" : storageClassName;
    snapshotInterval = snapshotInterval == null ? "30s" : snapshotInterval;
    safetyMode = safetyMode == null ? SafetyMode.SAFE : safetyMode;
    reconfig = reconfig == null ? ReconfigSpec.DEFAULTS : reconfig;
    resources = resources == null ? new ResourceRequirements() : resources;
    affinity = affinity == null ? new Affinity() : affinity;
    tolerations = tolerations == null ? List.of() : List.copyOf(tolerations);
    topologySpreadConstraints =
        topologySpreadConstraints == null ? List.of() : List.copyOf(topologySpreadConstraints);
    podLabels = podLabels == null ? Map.of() : sorted(podLabels);
    podAnnotations = podAnnotations == null ? Map.of() : sorted(podAnnotations);
    labels = labels == null ? Map.of() : sorted(labels);
    annotations = annotations == null ? Map.of() : sorted(annotations);
    imagePullSecrets = imagePullSecrets == null ? List.of() : List.copyOf(imagePullSecrets);
    priorityClassName = priorityClassName == null ? "" : priorityClassName;
    podSecurityContext = podSecurityContext == null ? new PodSecurityContext() : podSecurityContext;
    securityContext = securityContext == null ? new SecurityContext() : securityContext;
    env = env == null ? List.of() : List.copyOf(env);
    tls = tls == null ? TlsSpec.NONE : tls;
    backup = backup == null ? BackupSpec.NONE : backup;
    restoreFrom = restoreFrom == null ? RestoreSpec.NONE : restoreFrom;
    replicaOf = replicaOf == null ? ReplicaOfSpec.NONE : replicaOf;
    healing = healing == null ? HealingSpec.NONE : healing;
    historyRetention = historyRetention == null ? "" : historyRetention;
    clientService = clientService == null ? ClientServiceSpec.DEFAULTS : clientService;
    access = access == null ? "" : access;
    grants = grants == null ? List.of() : List.copyOf(grants);
    auth = auth == null ? AuthSpec.NONE : auth;
    watchProgressNotifyInterval =
        watchProgressNotifyInterval == null ? "" : watchProgressNotifyInterval;
  }

  /** The same order in every process: what is built from it is compared as text. */
  private static Map<String, String> sorted(Map<String, String> map) {
    return Collections.unmodifiableSortedMap(new TreeMap<>(map));
  }
}
