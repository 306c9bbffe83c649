package sys.storage.harness.bench;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import sys.storage.harness.bench.Writers.Write;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.cluster.NodeReach;
import sys.storage.harness.testbed.cluster.StepFailed;
import sys.storage.harness.testbed.terminal.Terminal;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.client.admin.StandbyStatus;

/** Stops the primary under load, promotes the standby, and then restarts the former primary. */
final class PrimaryLoss {

  private static final int WRITES = 200;
  private static final Duration ANSWER_WITHIN = Duration.ofSeconds(30);

  private final Region former;
  private final Region next;
  private final Terminal terminal;

  /**
   * The results of the run.
   *
   * @param firstWriteSeconds the time from the patch that promotes the standby to the first write
   *     that the new primary acknowledges
   * @param revision the new primary has every write up to this revision
   * @param divergedWrites the number of acknowledged writes that only the former primary had
   * @param attemptedWrites the number of writes sent to the former primary after its restart
   */
  record Figures(
      double firstWriteSeconds, long revision, int divergedWrites, long attemptedWrites) {}

  PrimaryLoss(Region primary, Region standby, Terminal terminal) {
    this.former = primary;
    this.next = standby;
    this.terminal = terminal;
  }

  /**
   * Runs the scenario.
   *
   * @throws StepFailed if a write is lost without being reported, or the former primary
   *     acknowledges a write after its restart
   */
  Figures run() throws IOException, InterruptedException {
    Writers before = stopPrimaryUnderLoad();
    terminal.progress("  promoting the standby …");
    try (var after = new Writers("after-", next.endpoints())) {
      long patchedNanos = System.nanoTime();
      StandbyStatus.Promotion promotion = next.promote();
      after.awaitMore(1);
      double seconds = (after.acknowledged().getFirst().atNanos() - patchedNanos) / 1e9;
      terminal.eraseProgress();
      terminal.line(
          "  loss of the primary: first acknowledged write %.1f s after the patch"
              .formatted(seconds));
      List<Write> lacking = before.missingAt(next.site());
      checkPromotion(promotion, lacking);
      long attempted = bringBack();
      checkDiverged(lacking);
      after.stop();
      Writers.requireNone(after.missingAt(next.site()), "were lost after the promotion");
      return new Figures(seconds, promotion.revision(), lacking.size(), attempted);
    }
  }

  /** Returns the clients, which have stopped. */
  private Writers stopPrimaryUnderLoad() {
    terminal.progress("  cutting the link, and stopping the primary …");
    Cluster cluster = former.site().cluster();
    var writers = new Writers("before-", former.endpoints());
    try (writers) {
      writers.awaitMore(WRITES);
      next.awaitReplicating();
      former.link().cut();
      writers.awaitMore(WRITES);
      cluster.scale(0);
      Await.until(
          "all members of the primary stopped",
          Bench.READY_WITHIN,
          () -> cluster.pods().isEmpty(),
          cluster::describe);
    }
    former.link().restore();
    return writers;
  }

  private void checkPromotion(StandbyStatus.Promotion promotion, List<Write> lacking) {
    Writers.requireNone(
        lacking.stream().filter(write -> write.revision() <= promotion.revision()).toList(),
        "are missing although the promotion names revision " + promotion.revision());
    if (promotion.lossless()) {
      Writers.requireNone(lacking, "are missing although the promotion is reported as lossless");
    }
    if (lacking.isEmpty()) {
      throw new StepFailed("the standby lacks no write, so cutting the link had no effect");
    }
    terminal.line(
        "  the new primary has every acknowledged write up to revision %,d, and lacks %,d later ones"
            .formatted(promotion.revision(), lacking.size()));
  }

  /** Restarts the former primary and makes it a standby. Returns how many writes it was sent. */
  private long bringBack() {
    terminal.progress("  the former primary returns …");
    Site site = former.site();
    var writers = new HashMap<URI, Writers>();
    try {
      site.cluster().scale(Site.VOTERS);
      // Each pod gets its own clients as soon as it has an address, before its port is open.
      Await.until(
          "addresses for the pods of " + site.name(),
          Bench.READY_WITHIN,
          () -> {
            List<URI> pods = former.endpoints();
            pods.forEach(pod ->
                writers.computeIfAbsent(
                    pod, _ -> new Writers("returned-" + pod.getHost() + "-", List.of(pod))));
            return pods.size() == Site.VOTERS;
          },
          site.cluster()::describe);
      site.awaitVoters();
      site.awaitRole("fenced", status -> status.role().equals(StandbyStatus.FENCED));
      terminal.progress("  the former primary becomes the standby …");
      former.follow(next);
    } finally {
      writers.values().forEach(Writers::close);
      // Check this even if a step has failed, because such a write is the more serious failure.
      Writers.requireNone(
          writers.values().stream().flatMap(each -> each.acknowledged().stream()).toList(),
          "came from the former primary after its return");
    }
    long attempted = writers.values().stream().mapToLong(Writers::begun).sum();
    terminal.eraseProgress();
    terminal.line(
        "  the former primary acknowledged none of %,d writes after its return, and is replicating"
            .formatted(attempted));
    return attempted;
  }

  private void checkDiverged(List<Write> lacking) throws IOException, InterruptedException {
    StandbyStatus.Diverged range =
        former
            .site()
            .awaitRole("reports diverged writes", status -> status.diverged().isPresent())
            .diverged()
            .orElseThrow();
    var saved = new HashMap<String, String>();
    // The first line is a header.
    for (String line : fetchDiverged().lines().skip(1).toList()) {
      JsonNode write = Json.MAPPER.readTree(line);
      saved.put(write.path("key").asText(), write.path("value").asText());
    }
    Writers.requireNone(
        lacking.stream().filter(write -> !write.value().equals(saved.get(write.key()))).toList(),
        "are neither on the new primary nor in /admin/diverged");
    terminal.line(
        "  it diverged after revision %,d, and /admin/diverged has all %,d missing writes"
            .formatted(range.afterRevision(), lacking.size()));
  }

  private String fetchDiverged() throws IOException, InterruptedException {
    Pod leader = Leader.of(former.site().members()).view().pod();
    URI uri =
        former
            .site()
            .address(leader, NodeReach.ADMIN_PORT)
            .orElseThrow()
            .resolve("/admin/diverged");
    HttpRequest.Builder request = HttpRequest.newBuilder(uri).timeout(ANSWER_WITHIN);
    former.site().cluster().adminSecrets().values().stream()
        .findFirst()
        .ifPresent(
            secret -> request.header(AdminSecrets.HEADER, AdminSecrets.SCHEME + " " + secret));
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
      if (response.statusCode() != 200) {
        throw new StepFailed(
            "%s answered HTTP %d: %s".formatted(uri, response.statusCode(), response.body()));
      }
      return response.body();
    }
  }
}
