package sys.storage.raft.tools.past;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.EtcdClient.bytes;

import java.io.StringWriter;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.Login;
import sys.storage.raft.engine.admin.inspection.UsageReport;
import sys.storage.raft.etcd.api.ChangesRequest;
import sys.storage.raft.etcd.api.InspectionGrpc;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.KeysRequest;
import sys.storage.raft.etcd.api.KeysResponse;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;

/** What the three commands do beyond the comparisons of {@link InspectionJudgeTest}. */
@Tag("long")
class InspectionCommandsTest {

  @Test
  void aUserSeesAndUndoesOnlyTheChangesOfItsOwnKeys(@TempDir Path directory) throws Exception {
    try (var store = new InspectedStore(directory, 1)) {
      store.addUser("team", "/a/", "/team/");
      long before = store.put("/team/k", "right");
      store.fill("/private/", 6);
      store.put("/a/k", "v");
      long last = store.put("/team/k", "wrong");
      store.run("quota /private/ --keys=1000");
      store.run("quota /team/ --keys=1000");
      String team = " --user=team:secret";

      for (String command :
          List.of("changes /private/", "rewind /private/ --revision=1", "quota /team/ --remove")) {
        var refused = store.run(command + team);
        assertThat(refused.exitCode()).as(command).isEqualTo(1);
        assertThat(refused.err()).contains("permission denied");
      }
      assertThat(store.run("changes /" + team).out())
          .contains("/a/k", "/team/k")
          .doesNotContain("private");
      assertThat(store.run("quota" + team).out()).contains("/team/").doesNotContain("private");
      var pages = InspectionGrpc.newBlockingStub(store.as("team"));
      KeysRequest.Builder all = KeysRequest.newBuilder().setRevision(last);
      KeysResponse first = pages.keys(all.build());
      KeysResponse second = pages.keys(all.setAfter(first.getResumeAfter()).build());
      assertThat(first.toString() + second).contains("/a/k", "/team/k").doesNotContain("private");
      assertThat(second.getResumeAfter().isEmpty()).isTrue();

      var undone =
          store.run("rewind --undo=%d-%d --apply --yes%s".formatted(before + 1, last, team));
      assertThat(undone.exitCode()).as(undone.err()).isZero();
      assertThat(store.get(EtcdClient.bytes("/team/")).getKvs(0).getValue().toStringUtf8())
          .isEqualTo("right");
      assertThat(store.get(EtcdClient.bytes("/a/")).getCount()).isZero();
      assertThat(store.get(EtcdClient.bytes("/private/")).getCount()).isEqualTo(600);
    }
  }

  @Test
  void onlyRootSeesTheUsage(@TempDir Path directory) throws Exception {
    try (var store = new InspectedStore(directory, 1)) {
      store.put("/private/k", "confidential");
      var refused = store.run("usage --user=orders:secret");
      assertThat(refused.exitCode()).isEqualTo(1);
      assertThat(refused.out()).isEmpty();
      assertThat(refused.err()).contains("role root");
      for (String user : List.of("orders", "root")) {
        var request =
            HttpRequest.newBuilder(store.cluster.leader().api().resolve("/usage?prefix="))
                .header("Authorization", new Login(user, "secret").authorization());
        String page =
            TestNode.HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
        assertThat(page.contains("/private/")).as(page).isEqualTo(user.equals("root"));
      }
      assertThat(store.run("changes /").out())
          .contains("/private/k")
          .doesNotContain("confidential");
    }
  }

  @Test
  void usageFindsTheLargestAmongManyGroupsAndCountsTheClientsOfAllMembers(@TempDir Path directory)
      throws Exception {
    try (var store = new InspectedStore(directory, 3)) {
      store.fill("/flat-", 30);
      store.fill("/registry/example.com/widgets/default/", 2);
      store.fill("/registry/pods/default/", 1);
      var members =
          store.cluster.nodes().stream()
              .map(it -> store.as("billing", store.cluster.etcd(it).channel()))
              .toList();
      members.forEach(member -> InspectedStore.watch(member, "/registry/pods/", 0));
      var running = CompletableFuture.supplyAsync(() -> store.run("usage --sample=2"));
      while (!running.isDone()) {
        KVGrpc.newBlockingStub(members.getLast())
            .put(
                PutRequest.newBuilder()
                    .setKey(bytes("/busy"))
                    .setValue(bytes("x".repeat(1_000)))
                    .build());
      }
      assertThat(running.join().out()).containsPattern("127.0.0.1 +billing");

      UsageReport report = store.usage("--sample=0 --top=3");
      assertThat(report.rows())
          .map(it -> it.name() + " " + it.keys() + " " + it.watches())
          .containsExactlyInAnyOrder(
              "/busy 1 0", "/registry/example.com/widgets/ 200 0", "/registry/pods/ 100 3");
      assertThat(report.rest().keys()).isEqualTo(3_000);
      assertThat(report.total().writesPerSecond()).isPositive();
    }
  }

  @Test
  void aDeletionIsFoundAndUndoneByTimeWithoutOverwritingAnything(@TempDir Path directory)
      throws Exception {
    try (var store = new InspectedStore(directory, 1)) {
      store.fill("/k/", 12);
      store.archiveAll();
      Instant moment = Instant.now().plusMillis(200);
      await().until(() -> Instant.now().isAfter(moment.plusMillis(200)));
      long deleted = store.delete("orders", "/k/");
      assertThat(store.run("changes /k/ --json --since=" + moment).json()).hasSize(1_200);
      assertThatThrownBy(() ->
              InspectionGrpc.newBlockingStub(store.as("root"))
                  .changes(ChangesRequest.newBuilder().setRevision(deleted).setOffset(7).build()))
          .hasMessageContaining("issued this offset");
      store.put("/k/1", "later");
      String rewind = "rewind /k/ --time=" + moment;
      assertThat(store.run(rewind).err())
          .contains("to restore: 1199", "--overwrite: 1", "Nothing was written");

      store.compact(deleted);
      assertThat(store.run(rewind + " --apply").err())
          .contains("no longer there", "begins at revision " + deleted);
      assertThat(store.run(rewind + " --apply" + store.archiveFlags()).err())
          .contains("Wait for the archive");
      assertThat(store.run("rewind /k/ --time=1d --apply" + store.archiveFlags()).err())
          .contains("the archive begins at revision 1");
      assertThat(store.get(bytes("/k/")).getCount()).isEqualTo(1);

      store.archiveAll();
      var writesAfterTheComparison =
          new StringWriter() {
            @Override
            public void write(String text, int offset, int length) {
              if (text.contains("To undo it")) {
                store.put("/k/2", "meanwhile");
              }
            }
          };
      var output = store.run(rewind + " --apply" + store.archiveFlags(), writesAfterTheComparison);
      assertThat(output.exitCode()).isEqualTo(3);
      assertThat(output.out()).contains("conflict  /k/2");
      assertThat(store.get(bytes("/k/")).getKvsList())
          .hasSize(1_200)
          .map(it -> it.getValue().toStringUtf8())
          .contains("later", "meanwhile");
      assertThat(store.run("changes /k/999 --json --since=" + moment + store.archiveFlags()).json())
          .map(it -> it.path("change").asText() + " " + it.path("user").asText())
          .containsExactly("deleted orders", "created ");
    }
  }
}
