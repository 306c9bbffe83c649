package sys.storage.raft.engine.state.keyspace.changes;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raft.engine.state.StateDriver.put;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sys.storage.raft.engine.state.StateDriver;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.keyspace.history.ChangeEvent;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;

class ChangeSubscriptionsTest {

  private static final KeyRange RANGE = KeyRange.withPrefix(Key.of("mine/"));
  private static final HistoryLimits LITTLE = new HistoryLimits(2, 1 << 20);

  private final StateDriver driver = new StateDriver(LITTLE);
  private final AtomicInteger wakes = new AtomicInteger();
  private final ChangeSubscriptions.Subscription subscription =
      driver.state.subscribe(wakes::incrementAndGet);

  @BeforeEach
  void subscribeAndPause() {
    subscription.resume();
    subscription.add(RANGE);
    assertThat(subscription.pause(1)).isTrue();
  }

  @AfterEach
  void close() {
    subscription.close();
    driver.close();
  }

  private void putOthers() {
    IntStream.range(0, 10).forEach(i -> driver.apply(put("other", "v" + i)));
  }

  private ChangesResult readFrom(long revision) {
    return driver.state.changes(
        RANGE, ChangePosition.startOf(revision), 1_000, false, subscription.pin());
  }

  @Test
  void writesOfOtherKeysNeitherWakeTheReaderNorKeepHistory() {
    putOthers();

    assertThat(wakes).hasValue(0);
    long forgotten = driver.forgottenRevision();
    assertThat(forgotten).isGreaterThan(5);
    assertThat(subscription.resume()).isEqualTo(11);
  }

  @Test
  void aWokenReaderFindsItsChangeAfterTheHistoryWasCompacted() {
    putOthers();
    driver.apply(put("mine/a", "v"));
    putOthers();

    assertThat(wakes).hasValue(1);
    assertThat(readFrom(subscription.resume()))
        .isInstanceOfSatisfying(
            ChangesResult.Events.class,
            found ->
                assertThat(found.events()).extracting(ChangeEvent::revision).containsExactly(11L));
  }

  @Test
  void aReaderCannotPauseBeforeAChangeThatItHasNotRead() {
    long next = subscription.resume();
    driver.apply(put("mine/a", "v"));

    assertThat(subscription.pause(next)).isFalse();
  }

  @Test
  void skippedRevisionsWakeTheReaderAsCompacted() {
    driver.goOnBy(ReplicatedSettings.ofNewCluster(LITTLE, 1L << 61));

    assertThat(wakes).hasValue(1);
    assertThat(readFrom(subscription.resume())).isInstanceOf(ChangesResult.Compacted.class);
  }
}
