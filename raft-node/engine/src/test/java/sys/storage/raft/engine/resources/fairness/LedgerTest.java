package sys.storage.raft.engine.resources.fairness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LedgerTest {
  private static final Holder ROOT = new Holder("root", "10.0.0.9", true);

  private final Ledger ledger = new Ledger();

  private long leak(Holder holder, long limit) {
    long taken = 0;
    while (ledger.tryAdd(limit, holder, 1)) {
      taken++;
    }
    return taken;
  }

  @ParameterizedTest
  @ValueSource(longs = {64, 100, 2_048, 8_192, 250_000})
  void aHolderThatIsAloneGetsNineTenthsAndNoMore(long limit) {
    assertThat((double) leak(Holder.ofUser("alone"), limit) / limit).isBetween(0.9, 0.93);
  }

  @Test
  void aNewcomerHasRoomAfterTenLeaksAndRootAfterAnyNumber() {
    for (int i = 0; i < 10; i++) {
      assertThat(leak(Holder.ofAddress("10.0.0." + i), 8_192)).isPositive();
    }
    assertThat(ledger.admits(8_192, Holder.ofUser("new"), 1)).isTrue();

    IntStream.range(0, 1_000).forEach(i -> leak(Holder.ofUser("user-" + i), 8_192));
    assertThat(ledger.admits(8_192, Holder.ofUser("new"), 1)).isFalse();
    assertThat(leak(ROOT, 8_192)).isGreaterThan(20);
  }

  @Test
  void rootAtOneAddressCannotLockOutOthers() {
    var _ = leak(ROOT, 2_048);

    assertThat(leak(Holder.ofUser("shop"), 2_048)).isGreaterThan(50);
    assertThat(leak(new Holder("root", "10.0.0.1", true), 2_048)).isPositive();
  }

  @Test
  void aLargeNeighbourOfALeakCanStillGrow() {
    ledger.add(Holder.ofUser("large"), 3_000);
    var _ = leak(Holder.ofUser("leak"), 10_000);

    assertThat(leak(Holder.ofUser("large"), 10_000)).isGreaterThan(100);
  }

  @Test
  void aNameStaysOneLineOfText() {
    assertThat(Holder.ofUser("a\n\033[2J" + "x".repeat(100_000)).text())
        .startsWith("user a??[2J")
        .hasSizeLessThan(300);
  }
}
