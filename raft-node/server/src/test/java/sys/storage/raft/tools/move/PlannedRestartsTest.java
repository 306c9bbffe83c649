package sys.storage.raft.tools.move;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sys.storage.harness.patience.FreePorts;
import sys.storage.harness.patience.Patience;

/** Restarts members with TLS and users in turn, each as soon as the previous one is ready. */
@Tag("etcd")
class PlannedRestartsTest {
  private static final int ROUNDS = Integer.getInteger("restart.rounds", 1);

  @Test
  void goClientsLoseNoSessionAndNoRequest() throws IOException {
    var site = new Site(new Plan(0, false, true, true, false, false, false));
    try (var members = new MemberServers(site, FreePorts.next());
        var clients = new Clients(site)) {
      members.startAll();
      members.command("voters", "--create").complete();
      clients.endpoints.leadTo(members);
      clients.endpoints.awaitEach();
      clients.accounts.enable();
      try (var go =
          new GoClients(
              site, site.hosts, members.port, 6, Patience.stretched(Duration.ofSeconds(10)))) {
        go.awaitReady();
        for (int round = 0; round < ROUNDS; round++) {
          for (String host : site.hosts) {
            members.terminate(host);
            members.startAll();
            members.awaitReady(host);
          }
        }
        String summary = go.verify();
        System.out.printf("restarts: after %d rounds, %s%n", ROUNDS, summary);
        assertThat(summary).contains(" 0 writes failed");
      }
    }
    site.delete();
  }
}
