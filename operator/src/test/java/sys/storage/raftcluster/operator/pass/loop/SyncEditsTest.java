package sys.storage.raftcluster.operator.pass.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.kubernetes.api.resource.ResourceTypes;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.harness.kubernetes.json.Meta;
import sys.storage.harness.seeds.TestSeed;
import sys.storage.raftcluster.api.Annotations;
import sys.storage.raftcluster.operator.edits.EditedCluster;
import sys.storage.raftcluster.operator.edits.SyncingUser;
import sys.storage.raftcluster.operator.pass.act.ApiServerWrites;

/** Git owns the whole resource, on an API server that tracks the owner of each field. */
@Tag("long")
class SyncEditsTest {

  private static ResourceTypes types;

  private SyncingUser user;

  @BeforeAll
  static void readTheDefinition() throws IOException {
    types = TestOperator.types();
  }

  @BeforeEach
  void install(@TempDir Path volumes) {
    user =
        new SyncingUser(
            new EditedCluster(
                volumes,
                types,
                (client, nodes, clock) ->
                    TestOperator.of(new ApiServerWrites(client, clock), nodes, clock)),
            TestSeed.VALUE);
  }

  @Test
  void labelsAndAnnotationsComeAndGoWithoutARestart() throws InterruptedException {
    user.specifies("{'readReplicas':1,'labels':{'x/a':'1','x/b':'1'},'annotations':{'x/c':'1'}}")
        .waits();
    List<JsonNode> templates = templates();

    user.specifies("{'readReplicas':1,'labels':{'x/a':'2','x/d':'1'},'annotations':{'x/e':'1'}}")
        .waits();
    assertAllHave("x/a=2", "x/d=1", "x/e=1");
    user.specifies("{'readReplicas':1,'labels':{'x/a':'2','x/d':'1'}}").waits();
    assertAllHave("x/a=2", "x/d=1");
    user.specifies("{'readReplicas':1}").waits();
    assertAllHave();

    assertThat(templates()).hasSize(2).isEqualTo(templates);
    assertThat(user.lives("demo-")).containsExactly(1, 1, 1);
    assertThat(user.lives("demo-read-")).containsExactly(1, 0, 0);
  }

  @Test
  void aReplacementInGitRunsOnceAndItsClaimFollowsTheLatestSpec() throws InterruptedException {
    user.specifies("{'labels':{'x/old':'1'}}").waits();
    user.specifies("{'labels':{'x/new':'1','argocd.argoproj.io/instance':'shop'}}")
        .commands(Annotations.REPLACE_MEMBER, "demo-1")
        .waits();

    assertThat(user.lives("data-demo-")).containsExactly(1, 2, 1);
    assertAllHave("x/new=1");
    assertThat(user.objects())
        .filteredOn(it -> Meta.name(it).startsWith("data-"))
        .hasSize(3)
        .allSatisfy(claim ->
            assertThat(entries(claim))
                .doesNotContain("argocd.argoproj.io/instance=shop")
                .contains("argocd.argoproj.io/sync-options=Prune=false,Delete=false"));
  }

  @Test
  void aRestartThatASyncRemovesHalfwayRestartsEachMemberOnce() throws InterruptedException {
    user.specifies("{}").waits();
    user.specifies("{'podAnnotations':{'restarted':'1'}}")
        .waitsUntil(() -> user.lives("demo-").contains(2));
    user.specifies("{}").waits();

    assertThat(user.lives("demo-")).containsExactly(2, 2, 2);
    assertThat(user.objects()).noneMatch(it -> entries(it).contains("restarted=1"));
  }

  private List<JsonNode> templates() {
    return user.objects().stream()
        .map(it -> it.path("spec").path("template"))
        .filter(JsonNode::isObject)
        .toList();
  }

  private void assertAllHave(String... wanted) {
    for (ObjectNode object : user.objects()) {
      assertThat(entries(object))
          .as(Meta.name(object))
          .filteredOn(it -> it.startsWith("x/"))
          .containsExactlyInAnyOrder(wanted);
    }
  }

  private static List<String> entries(ObjectNode object) {
    return Stream.of("labels", "annotations")
        .flatMap(kind -> Meta.strings(Json.at(object, "metadata", kind)).entrySet().stream())
        .map(it -> it.getKey() + "=" + it.getValue())
        .toList();
  }
}
