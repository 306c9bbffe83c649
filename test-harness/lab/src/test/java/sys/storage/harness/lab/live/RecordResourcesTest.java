package sys.storage.harness.lab.live;

import static sys.storage.harness.patience.Eventually.await;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import sys.storage.harness.testbed.laboratory.Laboratory;

/**
 * Lets a release's own operator work on a resource of each kind that it has, and writes them with
 * their statuses to the file that {@code -Drecord.to} names. StoredResourcesTest reads such files.
 */
@Live
@EnabledIfSystemProperty(named = "record.to", matches = ".+")
class RecordResourcesTest {

  private static final Pattern DONE =
      Pattern.compile("phase: \"?Succeeded|status: \"True\"\\s+type: \"?Ready");

  @Test
  void eachKindOfResourceBecomesReady(Laboratory laboratory, Clusters clusters) throws IOException {
    var earlier = new EarlierRelease(laboratory, clusters);
    String destination = new BackupVolume(laboratory, clusters, "backups").destination();
    var texts = new ArrayList<String>();
    // The release's definition drops the fields that it does not know.
    texts.add(
        EarlierRelease.definition("demo", 1)
            + """
              auth: {rootPasswordSecret: {name: root}}
              backup: {schedule: '0 3 * * *', archive: true, destination: %s}
              env: [{name: TZ, value: UTC}]
              resources: {limits: {memory: 512Mi}}
            """
                .formatted(destination));
    if (earlier.defines("raftbackups")) {
      texts.add(resource("RaftBackup", "destination: " + destination));
    }
    if (earlier.defines("raftusers")) {
      texts.add(resource("RaftUser", "prefixes: [{prefix: /shop/, quota: {bytes: 50Mi}}]"));
    }

    KubernetesClient client = laboratory.kubernetes();
    client
        .resource(
            "apiVersion: v1\nkind: Secret\nmetadata: {name: root}\nstringData: {password: recorded}")
        .inNamespace("default")
        .create();
    var resources = new ArrayList<Resource<GenericKubernetesResource>>();
    for (String text : texts) {
      var wanted =
          client.getKubernetesSerialization().unmarshal(text, GenericKubernetesResource.class);
      var stored =
          client
              .genericKubernetesResources(wanted.getApiVersion(), wanted.getKind())
              .inNamespace("default")
              .resource(wanted);
      stored.create();
      await("a ready " + wanted.getKind())
          .atMost(Duration.ofMinutes(1))
          .until(() -> DONE.matcher(yaml(client, stored)).find());
      resources.add(stored);
    }
    List<String> recorded = resources.stream().map(it -> yaml(client, it)).toList();
    Files.writeString(Path.of(System.getProperty("record.to")), String.join("", recorded));
  }

  private static String resource(String kind, String field) {
    return "apiVersion: storage.sys/v1\nkind: %s\nmetadata: {name: first}\nspec: {cluster: demo, %s}"
        .formatted(kind, field);
  }

  private static String yaml(KubernetesClient client, Resource<GenericKubernetesResource> stored) {
    GenericKubernetesResource found = stored.get();
    found.getMetadata().setManagedFields(List.of());
    return client.getKubernetesSerialization().asYaml(found);
  }
}
