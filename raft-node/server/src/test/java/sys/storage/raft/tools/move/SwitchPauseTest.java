package sys.storage.raft.tools.move;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sys.storage.harness.patience.Patience;
import sys.storage.harness.patience.SpeedLimits;

/**
 * Measures how long a switch with TLS and users interrupts a hundred clients, with each member in
 * its own process.
 */
@Tag("etcd")
class SwitchPauseTest {
  @AutoClose private final SpeedLimits speed = new SpeedLimits();

  @Test
  void aHundredClientsKeepTheirSessions() throws IOException {
    var site = new Site(new Plan(0, false, true, true, true, false, false));
    try (var stores = new Stores(site)) {
      stores.etcd.extraFlags.add("--bcrypt-cost=10"); // This is etcd's default.
      stores.start();
      stores.clients.accounts.enable();
      stores.follow();
      try (var go =
          new GoClients(
              site,
              site.hosts,
              stores.etcd.port,
              100,
              Patience.stretched(Duration.ofSeconds(10)))) {
        go.awaitReady();
        try (var command = stores.beginSwitch()) {
          command.awaitOutput(Stores.STOP_ETCD);
          stores.etcd.killAll();
          assertThat(command.awaitExit(0)).contains("lost nothing");
        }
        String summary = go.verify();
        System.out.println("move: " + summary);
        long millis = Long.parseLong(summary.replaceAll(".* (\\d+) ms", "$1"));
        speed.require("the write pause", Duration.ofMillis(millis), Duration.ofSeconds(15));
      }
    }
    site.delete();
  }
}
