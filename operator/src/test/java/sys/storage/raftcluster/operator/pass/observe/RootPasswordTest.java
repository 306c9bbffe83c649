package sys.storage.raftcluster.operator.pass.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import sys.storage.harness.model.Specs;
import sys.storage.raftcluster.api.PasswordSecret;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.workload.SecretTexts;

class RootPasswordTest {
  private static final PasswordSecret SOURCE = new PasswordSecret("root", "password");

  private static RaftCluster cluster() {
    var cluster = new RaftCluster();
    cluster.getMetadata().setUid("uid");
    cluster.getMetadata().setName("demo");
    cluster.setSpec(
        Specs.edited(Specs.replicas(1), Map.of("auth", Map.of("rootPasswordSecret", SOURCE))));
    return cluster;
  }

  private static LookupResult<RootPassword> read(String key, String base64, String version) {
    var secret = new SecretBuilder().addToData(key, base64).withNewMetadata();
    return RootPassword.of(
        cluster(), Optional.of(secret.withResourceVersion(version).endMetadata().build()));
  }

  private static LookupResult<RootPassword> read(String text) {
    return read("password", SecretTexts.encode(text), "1");
  }

  @Test
  void onlyAFinalNewlineIsDropped() {
    String longest = " " + "x".repeat(70) + " ";
    for (String end : List.of("", "\n", "\r\n")) {
      assertThat(read(longest + end).asOptional().map(RootPassword::text)).contains(longest);
    }
  }

  @Test
  void anUnusableSecretIsExplainedAndNotQuoted() {
    assertThat(RootPassword.of(cluster(), Optional.empty())).asString().contains("does not exist");
    assertThat(read("other", "eA==", "1")).asString().contains("under the key password");
    assertThat(read("\n")).asString().contains("has no password");
    assertThat(read("password", "/w==", "1")).asString().contains("not UTF-8");
    assertThat(read("é".repeat(37))).asString().contains("1 to 72 bytes").doesNotContain("é");
  }

  @Test
  void aStrangersSecretUnderTheGeneratedNameGivesRootNoPassword() {
    RaftCluster cluster = cluster();
    cluster.setSpec(Specs.edited(Specs.replicas(1), Map.of("access", "closed")));
    var foreign = new SecretBuilder().addToData("password", "eA==").withNewMetadata().endMetadata();

    assertThat(RootPassword.of(cluster, Optional.of(foreign.build())))
        .asString()
        .contains("demo-raft-root does not belong");
  }

  @Test
  void theVersionFollowsTheSecretAndRevealsNothing() {
    assertThat(read("x").toString())
        .isEqualTo(read("y").toString())
        .isNotEqualTo(read("password", "eA==", "2").toString());
  }

  @Test
  void aCallThatKeepsFailingIsPostponedAndReportedUntilTheSecretChanges() {
    RaftCluster cluster = cluster();
    var tracker = new RootPasswordTracker();
    Instant now = Instant.EPOCH;
    for (int i = 0; i < 3; i++) {
      tracker.saw("uid", read("x"), Optional.empty());
      assertThat(tracker.last(cluster, now).orElseThrow().failure()).isEmpty();
      tracker.failed("uid", "no", now);
    }
    assertThat(tracker.last(cluster, now).orElseThrow().postponed()).isTrue();
    ObservedAuth later = tracker.last(cluster, now.plusSeconds(10)).orElseThrow();
    assertThat(later.postponed()).isFalse();
    assertThat(later.failure()).contains("no");

    tracker.saw("uid", read("y"), Optional.empty());
    assertThat(tracker.last(cluster, now).orElseThrow().failure()).isEmpty();
  }
}
