package sys.storage.harness.lab.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import sys.storage.harness.testbed.cluster.Cluster;

/** What the API server accepts as a RaftCluster, and the sentences with which it refuses others. */
@Tag("long")
final class ResourceApiTest {

  private static final ResourceDefinitionContext RAFT_CLUSTERS =
      new ResourceDefinitionContext.Builder()
          .withGroup("storage.sys")
          .withVersion("v1")
          .withKind("RaftCluster")
          .withPlural("raftclusters")
          .withNamespaced(true)
          .build();

  static Stream<ApiServer> servers() {
    return ApiServer.all();
  }

  static Stream<Arguments> refusedAtCreation() {
    return onEach(
        Arguments.of("replicas: 40", "replicas 40 is outside 0..9"),
        Arguments.of("replicas: -1", "replicas -1 is outside 0..9"),
        Arguments.of("replicas: three", "spec.replicas"),
        Arguments.of("image: \"\"", "spec.image"),
        Arguments.of("electionTimeoutMs: 50", "electionTimeoutMs 50 is outside 100..10000"),
        Arguments.of("electionTimeoutMs: 10001", "electionTimeoutMs 10001 is outside 100..10000"),
        Arguments.of("storageSize: lots", "storageSize lots is not a size like 1Gi"),
        Arguments.of("storageSize: 0Gi", "storageSize 0Gi is not a size like 1Gi"),
        Arguments.of("storageSize: 100m", "storageSize 100m is not a size like 1Gi"),
        Arguments.of(
            "resources: {limits: {memory: 512MB}}", "resources contains an invalid quantity"),
        Arguments.of(
            "resources: {requests: {cpu: half}}", "resources contains an invalid quantity"),
        Arguments.of("resources: {limits: {memory: 512m}}", "a memory limit of 512m is less than"),
        Arguments.of("resources: {limits: {memory: 512}}", "a memory limit of 512 is less than"),
        Arguments.of("maxTxnOps: 0", "maxTxnOps 0 is outside 1..65536"),
        Arguments.of("maxTxnOps: 65537", "maxTxnOps 65537 is outside 1..65536"),
        Arguments.of("watchProgressNotifyInterval: often", "often is not a number"),
        Arguments.of("watchProgressNotifyInterval: 99ms", "in 100ms..24h"),
        Arguments.of("watchProgressNotifyInterval: 25h", "in 100ms..24h"),
        Arguments.of("metricsPort: 80", "metricsPort 80 is outside 1024..65535"),
        Arguments.of("metricsPort: 9090", "metricsPort 9090 is used by another API"),
        Arguments.of("historyRetention: long", "historyRetention long is not a number"),
        Arguments.of("historyRetention: 25h", "in 0s..24h"),
        Arguments.of("snapshotInterval: often", "snapshotInterval often is not a number"),
        Arguments.of("snapshotInterval: 99ms", "snapshotInterval 99ms is outside 100ms..24h"),
        Arguments.of("snapshotInterval: 25h", "snapshotInterval 25h is outside 100ms..24h"),
        Arguments.of("safetyMode: bold", "Unsupported value: \"bold\""),
        Arguments.of(
            "safetyMode: unsafe-no-joint", "safetyMode unsafe-no-joint loses acknowledged writes"),
        Arguments.of(
            "safetyMode: unsafe-early-vote",
            "safetyMode unsafe-early-vote loses acknowledged writes"),
        Arguments.of(
            "safetyMode: unsafe-identity-reuse",
            "safetyMode unsafe-identity-reuse loses acknowledged writes"),
        Arguments.of("reconfig: {rateLimit: soon}", "rateLimit"),
        Arguments.of("reconfig: {cooldownSeconds: -1}", "cooldownSeconds -1 is outside 0..86400"),
        Arguments.of("reconfig: {maxParallel: 0}", "maxParallel 0 is outside 1..8"),
        Arguments.of("reconfig: {maxParallel: 9}", "maxParallel 9 is outside 1..8"),
        Arguments.of("env: [{name: RAFT_NAME, value: x}]", "env must not set RAFT_NAME"),
        Arguments.of(
            "env: [{name: A, value: a}, {name: RAFT_ADMIN_PORT, value: '1'}]",
            "env must not set RAFT_NAME"),
        Arguments.of(
            "env: [{name: RAFT_LOG_LEVEL, value: loud}]", "RAFT_LOG_LEVEL in env is not one of"),
        Arguments.of(
            "env: [{name: RAFT_LOG_FORMAT, value: xml}]", "RAFT_LOG_FORMAT in env is not one of"),
        Arguments.of("replicaOf: {}", "spec.replicaOf.endpoints"),
        Arguments.of("replicaOf: {endpoints: []}", "spec.replicaOf.endpoints"),
        Arguments.of("replicaOf: {endpoints: ['eu:8080']}", "must have the form"),
        Arguments.of("replicaOf: {endpoints: ['http://eu:8080/kv']}", "must have the form"),
        Arguments.of("replicaOf: {endpoints: ['http://root:pw@eu:8080']}", "must have the form"),
        Arguments.of("replicaOf: {endpoints: ['http://10.0.0.256']}", "must have the form"),
        Arguments.of(
            "replicaOf: {endpoints: ['http://eu'], secretName: a/b}",
            "is not the name of a Secret"),
        Arguments.of(
            "{replicaOf: {endpoints: ['http://eu']}, safetyMode: unsafe-no-joint, acknowledgeUnsafe: true}",
            "replicaOf cannot be used with safetyMode unsafe-no-joint"),
        Arguments.of(
            "replicaOf: {endpoints: ['http://eu'], kind: Etcd}", "use raftcluster or etcd"),
        Arguments.of("tls: {}", "tls needs exactly one of secretName"),
        Arguments.of("tls: {secretName: a, selfSigned: true}", "tls needs exactly one of"),
        Arguments.of(
            "env: [{name: RAFT_HISTORY_REVISIONS, value: many}]", "RAFT_HISTORY_REVISIONS in env"));
  }

  /** The last values on this side of each rule. */
  static Stream<Arguments> accepted() {
    return onEach(
        Arguments.of("replicas: 0"),
        Arguments.of("replicas: 9"),
        Arguments.of("replicaOf: {endpoints: ['https://eu-1.example:8080/'], secretName: eu}"),
        Arguments.of("replicaOf: {endpoints: ['http://127.1.0.2:8080', 'http://[fd00::1]:8080']}"),
        Arguments.of("replicaOf: {endpoints: ['http://etcd:2379'], kind: etcd}"),
        Arguments.of("tls: {selfSigned: true}"),
        Arguments.of("tls: {secretName: mine, clientCertificates: true}"),
        Arguments.of("electionTimeoutMs: 100"),
        Arguments.of("electionTimeoutMs: 10000"),
        Arguments.of("storageSize: 1Ki"),
        Arguments.of("storageSize: 1.5Gi"),
        Arguments.of("resources: {limits: {memory: 1Mi, cpu: 500m}, requests: {cpu: 1}}"),
        Arguments.of("resources: {limits: {memory: 512000000, hugepages-2Mi: 4Mi}}"),
        Arguments.of("storageClassName: fast"),
        Arguments.of("snapshotInterval: 100ms"),
        Arguments.of("snapshotInterval: 24h"),
        Arguments.of("maxTxnOps: 65536"),
        Arguments.of("watchProgressNotifyInterval: 100ms"),
        Arguments.of("metricsPort: 2381"),
        Arguments.of("historyRetention: 0s"),
        Arguments.of("historyRetention: 24h"),
        Arguments.of("{safetyMode: unsafe-early-vote, acknowledgeUnsafe: true}"),
        Arguments.of("{safetyMode: unsafe-identity-reuse, acknowledgeUnsafe: true}"),
        Arguments.of("{safetyMode: unsafe-no-joint, acknowledgeUnsafe: true}"),
        Arguments.of("acknowledgeUnsafe: true"),
        Arguments.of("reconfig: {rateLimit: 9999/s, cooldownSeconds: 0, maxParallel: 1}"),
        Arguments.of("reconfig: {rateLimit: 1/h, cooldownSeconds: 86400, maxParallel: 8}"),
        Arguments.of("env: [{name: JAVA_TOOL_OPTIONS, value: -Xmx1g}]"));
  }

  static Stream<Arguments> refusedAsChange() {
    return onEach(
        Arguments.of(
            "safetyMode: safe",
            "{safetyMode: unsafe-no-joint, acknowledgeUnsafe: true}",
            "safetyMode is safe and cannot be changed"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("servers")
  void theDefinitionIsAcceptedWithItsDefaults(ApiServer server) {
    String namespace = server.newNamespace("defaults");
    assertThat(server.isEstablished()).isTrue();
    GenericKubernetesResource created = create(server, namespace, "replicas: 5");
    assertThat((Integer) created.get("spec", "replicas")).isEqualTo(5);
    assertThat((String) created.get("spec", "safetyMode")).isEqualTo("safe");
    assertThat((String) created.get("spec", "storageSize")).isEqualTo("1Gi");
    assertThat((Integer) created.get("spec", "electionTimeoutMs")).isEqualTo(300);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("servers")
  void theLabCreatesAUsersManifestWithDefaultsAndUnderItsOwnName(ApiServer server) {
    String namespace = server.newNamespace("manifest");

    new Cluster(server.client(), namespace, "demo")
        .create(
            """
            apiVersion: storage.sys/v1
            kind: RaftCluster
            metadata: {name: mine, namespace: production}
            spec: {image: local/raft-node:latest}
            """);

    GenericKubernetesResource created =
        server
            .client()
            .genericKubernetesResources(RAFT_CLUSTERS)
            .inNamespace(namespace)
            .withName("demo")
            .get();
    assertThat((Integer) created.get("spec", "electionTimeoutMs")).isEqualTo(300);
  }

  @ParameterizedTest(name = "{0} refuses {1}")
  @MethodSource("refusedAtCreation")
  void aWrongResourceIsRefusedWithASentence(ApiServer server, String field, String sentence) {
    String namespace = server.newNamespace("refused");
    assertThatThrownBy(() -> create(server, namespace, field))
        .isInstanceOfSatisfying(
            KubernetesClientException.class, e -> assertThat(e.getCode()).isEqualTo(422))
        .hasMessageContaining(sentence);
  }

  @ParameterizedTest(name = "{0} refuses {1} -> {2}")
  @MethodSource("refusedAsChange")
  void aWrongChangeIsRefusedWithASentence(
      ApiServer server, String before, String after, String sentence) {
    String namespace = server.newNamespace("change");
    GenericKubernetesResource created = create(server, namespace, before);
    GenericKubernetesResource changed = resource(namespace, after);
    changed.getMetadata().setResourceVersion(created.getMetadata().getResourceVersion());
    assertThatThrownBy(() ->
            server
                .client()
                .genericKubernetesResources(RAFT_CLUSTERS)
                .inNamespace(namespace)
                .resource(changed)
                .update())
        .isInstanceOfSatisfying(
            KubernetesClientException.class, e -> assertThat(e.getCode()).isEqualTo(422))
        .hasMessageContaining(sentence);
  }

  @ParameterizedTest(name = "{0} accepts {1}")
  @MethodSource("accepted")
  void aSpecJustWithinTheRulesIsAccepted(ApiServer server, String fields) {
    String namespace = server.newNamespace("accepted");
    GenericKubernetesResource created = create(server, namespace, fields);
    // The same again changes nothing, and is no forbidden change.
    assertThat(
            server
                .client()
                .genericKubernetesResources(RAFT_CLUSTERS)
                .inNamespace(namespace)
                .resource(created)
                .update()
                .getMetadata()
                .getGeneration())
        .isEqualTo(1);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("servers")
  void theNameMustDoForPodsAndServices(ApiServer server) {
    String namespace = server.newNamespace("names");
    for (String name : List.of("a", "a".repeat(40), "shop-2")) {
      assertThat(create(server, named(resource(namespace, "replicas: 3"), name))).isNotNull();
    }
    for (String name : List.of("2shop", "a.b", "a".repeat(41))) {
      assertThatThrownBy(() -> create(server, named(resource(namespace, "replicas: 3"), name)))
          .isInstanceOf(KubernetesClientException.class)
          .hasMessageContaining("the name " + name + " must start with a letter");
    }
  }

  private static GenericKubernetesResource named(GenericKubernetesResource resource, String name) {
    resource.getMetadata().setName(name);
    return resource;
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("servers")
  void storageMayGrow(ApiServer server) {
    String namespace = server.newNamespace("grow");
    GenericKubernetesResource created = create(server, namespace, "storageSize: 1Gi");
    GenericKubernetesResource grown = resource(namespace, "storageSize: 1500Mi");
    grown.getMetadata().setResourceVersion(created.getMetadata().getResourceVersion());
    GenericKubernetesResource updated =
        server
            .client()
            .genericKubernetesResources(RAFT_CLUSTERS)
            .inNamespace(namespace)
            .resource(grown)
            .update();
    assertThat((String) updated.get("spec", "storageSize")).isEqualTo("1500Mi");
  }

  /** What a storage class refused, or one that does not exist, must not bind the user. */
  @ParameterizedTest(name = "{0}")
  @MethodSource("servers")
  void wishesForStorageMayBeTakenBackUntilThereIsAVolume(ApiServer server) {
    String namespace = server.newNamespace("storage");
    create(server, namespace, "{storageSize: 2Gi, storageClassName: fsat}");
    change(server, namespace, "{storageSize: 1Gi, storageClassName: fast}");
    change(server, namespace, "storageSize: 3Gi");
    change(server, namespace, "{storageSize: 3Gi, storageClassName: fast}");

    volumesHave(server, namespace, "1Gi");
    change(server, namespace, "{storageSize: 1024Mi, storageClassName: fast}");
    assertRefused(
        () -> change(server, namespace, "{storageSize: 512Mi, storageClassName: fast}"),
        "storageSize 512Mi is smaller than 1Gi");
    // Only the operator knows the class in use, so it judges a change of the class.
    change(server, namespace, "storageClassName: slow");
    change(server, namespace, "{storageSize: 512Mi, replaceVolumes: true}");
    // A rollback reverts size, class and permission together.
    change(server, namespace, "{storageSize: 2Gi, storageClassName: slow, replaceVolumes: true}");
    volumesHave(server, namespace, "2Gi");
    change(server, namespace, "{storageSize: 1024Mi, storageClassName: fast}");
    // The operator may always say what it sees.
    volumesHave(server, namespace, "4Gi");
    change(server, namespace, "{storageSize: 1024Mi, storageClassName: fast, paused: true}");
  }

  private static void assertRefused(ThrowingCallable change, String sentence) {
    assertThatThrownBy(change)
        .isInstanceOfSatisfying(
            KubernetesClientException.class, e -> assertThat(e.getCode()).isEqualTo(422))
        .hasMessageContaining(sentence);
  }

  private static void change(ApiServer server, String namespace, String fields) {
    GenericKubernetesResource changed = resource(namespace, fields);
    var clusters = server.client().genericKubernetesResources(RAFT_CLUSTERS).inNamespace(namespace);
    changed
        .getMetadata()
        .setResourceVersion(
            clusters
                .withName(changed.getMetadata().getName())
                .get()
                .getMetadata()
                .getResourceVersion());
    clusters.resource(changed).update();
  }

  private static void volumesHave(ApiServer server, String namespace, String size) {
    server
        .client()
        .genericKubernetesResources(RAFT_CLUSTERS)
        .inNamespace(namespace)
        .withName(resource(namespace, "paused: false").getMetadata().getName())
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"status\":{\"storageSize\":\"%s\"}}".formatted(size));
  }

  private static Stream<Arguments> onEach(Arguments... cases) {
    return ApiServer.all()
        .flatMap(server ->
            Stream.of(cases)
                .map(one ->
                    Arguments.of(
                        Stream.concat(Stream.of(server), Stream.of(one.get())).toArray())));
  }

  private static GenericKubernetesResource create(
      ApiServer server, String namespace, String fields) {
    return create(server, resource(namespace, fields));
  }

  private static GenericKubernetesResource create(
      ApiServer server, GenericKubernetesResource resource) {
    return server
        .client()
        .genericKubernetesResources(RAFT_CLUSTERS)
        .inNamespace(resource.getMetadata().getNamespace())
        .resource(resource)
        .create();
  }

  /**
   * @param fields of the spec, as one YAML flow mapping or one field
   */
  private static GenericKubernetesResource resource(String namespace, String fields) {
    String image = fields.startsWith("image") ? "" : "image: local/raft-node:latest, ";
    String inner = fields.startsWith("{") ? fields.substring(1, fields.length() - 1) : fields;
    return Serialization.unmarshal(
        """
        apiVersion: storage.sys/v1
        kind: RaftCluster
        metadata: {name: demo, namespace: %s}
        spec: {%s%s}
        """
            .formatted(namespace, image, inner),
        GenericKubernetesResource.class);
  }
}
