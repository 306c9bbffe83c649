package sys.storage.raft.engine.state;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raft.engine.state.StateDriver.put;

import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;
import sys.storage.raft.engine.state.standby.lineage.EpochHistory;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;

class RecoveredEpochTest {

  /** The lost members may have committed other writes there, which a standby has copied. */
  @Test
  void theUncommittedWritesOfASurvivorAreNotCommonToItAndAStandby() {
    try (var driver = StateDriver.keepingAll()) {
      driver.goOnBy(
          new ReplicatedSettings(FeatureLevel.STANDBY_CLUSTERS.number(), HistoryLimits.DEFAULTS));
      driver.apply(new StandbyCommand.StandbySeen(new UUID(0, 1)));
      EpochHistory ofStandby = driver.state.lineage().epochs();
      for (int i = 0; i < 5; i++) {
        var _ = driver.apply(put("k", "v" + i));
      }

      driver.goOnBy(ReplicatedSettings.ofNewCluster(HistoryLimits.DEFAULTS, 1L << 61).after(2));

      assertThat(ofStandby.lastCommonRevision(driver.state.lineage().epochs(), 5)).isEqualTo(3);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRecoveredStandbyFencesOnlyAPrimaryThatItWasToldAbout(boolean hasAccess) {
    try (var driver = StateDriver.keepingAll()) {
      driver.goOnBy(
          new ReplicatedSettings(FeatureLevel.STANDBY_CLUSTERS.number(), HistoryLimits.DEFAULTS));
      driver.apply(new StandbyCommand.StandbySeen(new UUID(0, 1)));
      driver.apply(new StandbyCommand.Follow(0));
      driver.goOnBy(ReplicatedSettings.ofNewCluster(HistoryLimits.DEFAULTS, 1L << 61));

      driver.apply(new StandbyCommand.Promote(1));
      driver.apply(
          new StandbyCommand.TakeOver(2, new UUID(0, 2), new UUID(0, 3), 1L << 61, hasAccess));

      assertThat(driver.state.lineage().standing().acceptsWrites()).isTrue();
      assertThat(driver.state.lineage().mustFenceFormer()).isEqualTo(hasAccess);
    }
  }
}
