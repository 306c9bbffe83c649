package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ContainerPortBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.Protection;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterSpec;

/** Builds the pod template of a member: one container, configured by environment variables. */
final class PodTemplates {

  /** How long a probe waits for a member on a busy Kubernetes node to answer. */
  private static final int SLOW_ANSWER_SECONDS = 5;

  /** The name of the data volume, which is also the prefix of the claims' names. */
  static final String DATA = "data";

  /** The variable with the pattern of the members' host names. */
  static final String PEER_HOST = "RAFT_PEER_HOST";

  private static final String DATA_DIRECTORY = "/data";

  /** The volume for the JVM's temporary files, through which JDK tools find the process. */
  static final String TEMPORARY = "tmp";

  /**
   * The annotation that tells the cluster autoscaler that it may evict the pod despite the pod's
   * local temporary volume.
   */
  static final String SCRATCH_VOLUMES =
      "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes";

  private static final String ADMIN = "admin-secrets";
  private static final String ADMIN_DIRECTORY = "/etc/raft-node/admin";

  private static final String REQUIRE_AUTH = "--require-auth=true";
  private static final long NON_ROOT = 65532;

  private PodTemplates() {}

  static PodTemplateSpec build(RaftCluster cluster, Names names, boolean tls) {
    RaftClusterSpec spec = cluster.getSpec();
    var labels = new LinkedHashMap<>(spec.labels());
    labels.putAll(spec.podLabels());
    labels.remove(ServingLabel.KEY);
    labels.putAll(Labels.of(names.cluster()));
    if (tls) {
      labels.put(Labels.TLS, "true");
    }
    var pod =
        new PodSpecBuilder()
            .withContainers(container(cluster, names))
            .withRestartPolicy("Always")
            .withTerminationGracePeriodSeconds(30L)
            .withDnsPolicy("ClusterFirst")
            .withSchedulerName("default-scheduler")
            // Members never call the API server.
            .withAutomountServiceAccountToken(false)
            .withEnableServiceLinks(false)
            .withSecurityContext(podSecurity(spec))
            .withImagePullSecrets(spec.imagePullSecrets())
            .addNewVolume()
            .withName(TEMPORARY)
            .withNewEmptyDir()
            .endEmptyDir()
            .endVolume()
            .addNewVolume()
            .withName(ADMIN)
            .withNewSecret()
            .withSecretName(names.adminSecret())
            .addNewItem()
            .withKey(AdminSecretContents.ACCEPTED)
            .withPath(AdminSecretContents.ACCEPTED)
            .endItem()
            // A pod can start without the Secret. Its admin API is closed until the Secret is back.
            .withOptional(true)
            .endSecret()
            .endVolume()
            .withAffinity(VoterAffinity.of(spec, names))
            .withTolerations(spec.tolerations())
            .withTopologySpreadConstraints(spec.topologySpreadConstraints());
    if (!spec.priorityClassName().isEmpty()) {
      pod.withPriorityClassName(spec.priorityClassName());
    }
    PodSpec whole = pod.build();
    return new PodTemplateSpecBuilder()
        .withNewMetadata()
        .withLabels(labels)
        .withAnnotations(annotations(spec))
        .endMetadata()
        .withSpec(tls ? TlsMount.addTo(whole, names) : whole)
        .build();
  }

  static boolean requiresAuth(PodTemplateSpec template) {
    return template.getSpec().getContainers().stream()
        .anyMatch(container -> container.getArgs().contains(REQUIRE_AUTH));
  }

  private static Container container(RaftCluster cluster, Names names) {
    RaftClusterSpec spec = cluster.getSpec();
    return new ContainerBuilder()
        .withName(Names.CONTAINER)
        .withImage(spec.image())
        .withImagePullPolicy(PullPolicy.of(spec.image()))
        // An image before 0.4.0 exits on this flag. It would ignore a variable, and serve all
        // clients.
        .withArgs(Protection.of(cluster).auth().asked() ? List.of(REQUIRE_AUTH) : List.of())
        .withPorts(ports(spec))
        .withEnv(environment(cluster, names))
        .withResources(spec.resources())
        .addNewVolumeMount()
        .withName(DATA)
        .withMountPath(DATA_DIRECTORY)
        .endVolumeMount()
        .addNewVolumeMount()
        .withName(TEMPORARY)
        .withMountPath("/tmp")
        .endVolumeMount()
        .addNewVolumeMount()
        .withName(ADMIN)
        .withMountPath(ADMIN_DIRECTORY)
        .withReadOnly(true)
        .endVolumeMount()
        // The startup probe is generous and checks only liveness, because a member may take a long
        // time to recover a long log and should not be restarted meanwhile.
        .withStartupProbe(probe("/health/live", 1, SLOW_ANSWER_SECONDS, 600))
        .withLivenessProbe(probe("/health/live", 10, 10, 30))
        .withReadinessProbe(probe("/health/ready", 1, SLOW_ANSWER_SECONDS, 2))
        .withTerminationMessagePath("/dev/termination-log")
        // The last log lines say why a member did not start. The operator puts them in a condition.
        .withTerminationMessagePolicy("FallbackToLogsOnError")
        .withSecurityContext(containerSecurity(spec))
        .build();
  }

  static Map<String, String> annotations(RaftClusterSpec spec) {
    var annotations = new LinkedHashMap<>(spec.annotations());
    annotations.put(SCRATCH_VOLUMES, TEMPORARY);
    annotations.putAll(spec.podAnnotations());
    return annotations;
  }

  static PodSecurityContext podSecurity(RaftClusterSpec spec) {
    if (!spec.podSecurityContext().equals(new PodSecurityContext())) {
      return spec.podSecurityContext();
    }
    return new PodSecurityContextBuilder()
        .withRunAsNonRoot(true)
        .withRunAsUser(NON_ROOT)
        .withRunAsGroup(NON_ROOT)
        .withFsGroup(NON_ROOT)
        .withFsGroupChangePolicy("OnRootMismatch")
        .withNewSeccompProfile()
        .withType("RuntimeDefault")
        .endSeccompProfile()
        .build();
  }

  static SecurityContext containerSecurity(RaftClusterSpec spec) {
    if (!spec.securityContext().equals(new SecurityContext())) {
      return spec.securityContext();
    }
    return new SecurityContextBuilder()
        .withAllowPrivilegeEscalation(false)
        .withReadOnlyRootFilesystem(true)
        .withNewCapabilities()
        .withDrop("ALL")
        .endCapabilities()
        .build();
  }

  private static List<EnvVar> environment(RaftCluster cluster, Names names) {
    RaftClusterSpec spec = cluster.getSpec();
    var environment = new ArrayList<EnvVar>();
    environment.add(field("RAFT_NAME", "metadata.name"));
    // Resolved when the container starts, so it is also correct after a restore into another
    // namespace.
    environment.add(field("RAFT_PLACE", "metadata.namespace"));
    environment.add(value("RAFT_DATA_DIR", DATA_DIRECTORY));
    environment.add(
        value(
            PEER_HOST,
            // The pod's DNS search domains complete this name for any cluster domain.
            "{name}.%s.$(RAFT_PLACE).svc".formatted(names.peerService())));
    environment.add(
        value("RAFT_ELECTION_TIMEOUT_MILLIS", Integer.toString(spec.electionTimeoutMs())));
    environment.add(value("RAFT_SNAPSHOT_INTERVAL", spec.snapshotInterval()));
    // The field has no default, because a new variable would restart the members of every cluster.
    if (!spec.historyRetention().isEmpty()) {
      environment.add(value("RAFT_HISTORY_RETENTION", spec.historyRetention()));
    }
    environment.add(
        value("RAFT_ADMIN_SECRETS", ADMIN_DIRECTORY + "/" + AdminSecretContents.ACCEPTED));
    environment.add(value("RAFT_SAFETY_MODE", spec.safetyMode().text()));
    environment.addAll(JvmMemoryBudget.environment(spec.resources(), spec.env()));
    environment.addAll(ofGeneratedRoot(cluster, names));
    environment.addAll(spec.env());
    // These names are not reserved, because that could make an existing resource invalid.
    for (EnvVar setting : etcdSettings(spec)) {
      environment.removeIf(variable -> setting.getName().equals(variable.getName()));
      environment.add(setting);
    }
    environment.addAll(JvmMemoryBudget.jvmOptions(environment));
    return environment;
  }

  /**
   * Keeps the first steps short where the login is only the default: Kubernetes has already checked
   * who may forward a port. An owner who has chosen a login gets no such exception.
   */
  private static List<EnvVar> ofGeneratedRoot(RaftCluster cluster, Names names) {
    return Stream.of(
            value("RAFT_TRUST_LOOPBACK", "true"), value("RAFT_ROOT_SECRET", names.rootSecret()))
        .filter(_ -> Protection.of(cluster).generatesRoot())
        .filter(own ->
            cluster.getSpec().env().stream().noneMatch(it -> it.getName().equals(own.getName())))
        .toList();
  }

  /**
   * Returns the variables for the etcd API. An unset field has no variable, so that an upgrade of
   * the operator restarts no member.
   */
  private static List<EnvVar> etcdSettings(RaftClusterSpec spec) {
    var settings = new ArrayList<EnvVar>();
    if (spec.maxTxnOps() != 0) {
      settings.add(value("RAFT_MAX_TXN_OPS", Integer.toString(spec.maxTxnOps())));
    }
    if (!spec.watchProgressNotifyInterval().isEmpty()) {
      settings.add(
          value("RAFT_WATCH_PROGRESS_NOTIFY_INTERVAL", spec.watchProgressNotifyInterval()));
    }
    if (spec.metricsPort() != 0) {
      settings.add(value("RAFT_METRICS_PORT", Integer.toString(spec.metricsPort())));
    }
    return settings;
  }

  private static EnvVar value(String name, String value) {
    return new EnvVarBuilder().withName(name).withValue(value).build();
  }

  private static EnvVar field(String name, String path) {
    return new EnvVarBuilder()
        .withName(name)
        .withNewValueFrom()
        .withNewFieldRef()
        .withApiVersion("v1")
        .withFieldPath(path)
        .endFieldRef()
        .endValueFrom()
        .build();
  }

  private static List<ContainerPort> ports(RaftClusterSpec spec) {
    var ports =
        new ArrayList<>(
            List.of(
                port("client", Ports.CLIENT),
                port("peer", Ports.PEER),
                port("admin", Ports.ADMIN)));
    if (spec.metricsPort() != 0) {
      ports.add(port("metrics", spec.metricsPort()));
    }
    return ports;
  }

  private static ContainerPort port(String name, int port) {
    return new ContainerPortBuilder()
        .withName(name)
        .withContainerPort(port)
        .withProtocol("TCP")
        .build();
  }

  /**
   * Builds an HTTP probe. Readiness is probed every second, so that the Service adds or removes a
   * member promptly.
   *
   * <p>The liveness probe is lenient, because a slow member is usually just busy. A restart would
   * add load to its Kubernetes node, and all members on that Kubernetes node would restart at once.
   * A member exits by itself when its disk fails or a thread dies. A member therefore counts as
   * hung only after five minutes without an answer.
   */
  private static Probe probe(String path, int seconds, int timeout, int failures) {
    return new ProbeBuilder()
        .withNewHttpGet()
        .withPath(path)
        .withPort(new IntOrString("client"))
        .withScheme("HTTP")
        .endHttpGet()
        .withInitialDelaySeconds(0)
        .withPeriodSeconds(seconds)
        .withTimeoutSeconds(timeout)
        .withSuccessThreshold(1)
        .withFailureThreshold(failures)
        .build();
  }
}
