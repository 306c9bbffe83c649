package sys.storage.raft.engine.store.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaseExpiryTrackerTest {

  private static final long SECOND = 1_000_000_000;
  private static final long INTERVAL = SECOND / 4;
  private static final long TERM = 3;

  private final LeaseExpiryTracker deadlines = new LeaseExpiryTracker(INTERVAL, this::secondsOf);
  private final SortedMap<Long, Long> granted = new TreeMap<>();
  private long now = Long.MAX_VALUE - SECOND; // It overflows in the middle.

  private OptionalLong secondsOf(long id) {
    Long seconds = granted.get(id);
    return seconds == null ? OptionalLong.empty() : OptionalLong.of(seconds);
  }

  /** Reports lease 7 as changed, and returns the due leases. */
  private List<Long> look(long term) {
    deadlines.look(List.of(7L), term, now);
    return deadlines.due(now, Integer.MAX_VALUE);
  }

  /** Looks as often as the leader does. */
  private void pass(long nanos) {
    for (long end = now + nanos; now - end < 0; now += INTERVAL) {
      assertThat(look(TERM)).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"false, 2", "true, 5"})
  void silenceUnderEarlierLeadersCountsUnlessThisOneHasRenewedTheLease(
      boolean renewed, long seconds) {
    granted.put(7L, 5L);
    look(TERM);
    if (renewed) {
      deadlines.renew(7, 5, TERM, now);
    }
    deadlines.shorten(7, 3 * SECOND, TERM, now);
    pass(seconds * SECOND);
    assertThat(look(TERM)).containsExactly(7L);
  }

  @Test
  void aLeaseEndsWhenItsTimeIsOver() {
    granted.put(7L, 5L);
    pass(5 * SECOND);
    assertThat(look(TERM)).containsExactly(7L);
    assertThat(deadlines.expire(7, TERM, now)).isTrue();
    assertThat(deadlines.renew(7, 5, TERM, now)).as("its end is on its way").isFalse();

    granted.clear();
    assertThat(look(TERM)).isEmpty();
  }

  @Test
  void aRenewalSavesALeaseThatIsDueButHasNotExpired() {
    granted.put(7L, 5L);
    pass(5 * SECOND);
    assertThat(look(TERM)).containsExactly(7L);
    assertThat(deadlines.renew(7, 5, TERM, now + SECOND)).isTrue();
    assertThat(deadlines.expire(7, TERM, now)).isFalse();
  }

  @Test
  void aRenewalGivesTheWholeTime() {
    granted.put(7L, 5L);
    pass(4 * SECOND);
    assertThat(deadlines.renew(7, 5, TERM, now)).isTrue();
    assertThat(deadlines.secondsLeft(7, now)).hasValue(5);
    pass(5 * SECOND);
    assertThat(look(TERM)).containsExactly(7L);
  }

  @Test
  void aNewTermGivesTheWholeTime() {
    granted.put(7L, 5L);
    pass(4 * SECOND);
    assertThat(look(TERM + 1)).isEmpty();
    assertThat(deadlines.secondsLeft(7, now)).hasValue(5);
  }

  /** What clients sent meanwhile has not been read yet. */
  @Test
  void timeInWhichTheProcessStoodStillDoesNotCount() {
    granted.put(7L, 5L);
    pass(2 * SECOND);
    now += 60 * SECOND;
    pass(2 * SECOND);
    assertThat(deadlines.secondsLeft(7, now).orElseThrow()).isPositive();
  }

  /** A client may give a lease back and take it again between two looks. */
  @Test
  void aLeaseThatIsGrantedAgainHasNothingOfTheTimeOfTheOneBefore() {
    granted.put(7L, 5L);
    pass(4 * SECOND);
    deadlines.grants(7);
    deadlines.granted(7, OptionalLong.of(5), now);
    pass(5 * SECOND);
    assertThat(look(TERM)).containsExactly(7L);

    deadlines.grants(7);
    deadlines.granted(7, OptionalLong.of(5), now);
    assertThat(deadlines.expire(7, TERM, now)).isFalse();
    assertThat(look(TERM)).isEmpty();
  }

  @Test
  void theMostOverdueLeasesComeFirstAcrossAnOverflowOfTheClock() {
    granted.putAll(Map.of(1L, 9_000_000_000L, 2L, 3L, 3L, 2L, 4L, 1L, 5L, 2L));
    deadlines.look(granted.keySet(), TERM, now);
    assertThat(deadlines.due(now + 3 * SECOND, 9)).containsExactly(4L, 3L, 5L, 2L);
    assertThat(deadlines.due(now + 3 * SECOND, 2)).containsExactly(4L, 3L);
  }

  @Test
  void aRenewalThatARevocationHasOvertakenLeavesNothingToRevoke() {
    assertThat(deadlines.renew(7, 5, TERM, now)).isTrue();
    assertThat(deadlines.expire(7, TERM, now + 5 * SECOND)).isFalse();
    assertThat(deadlines.ids()).isEmpty();
  }

  @Test
  void aLateCheckOfAnEarlierTermSetsNoDeadline() {
    assertThat(look(TERM + 1)).isEmpty();
    granted.put(7L, 5L);
    deadlines.look(List.of(7L), TERM, now - SECOND);
    assertThat(deadlines.ids()).isEmpty();
  }

  /** So etcd lists them. Many may be granted between two looks. */
  @Test
  void leasesAreSortedByTheirEnds() {
    for (long id : List.of(9L, 3L, 5L)) {
      deadlines.granted(id, OptionalLong.of(500), now++);
    }
    deadlines.granted(7, OptionalLong.of(20), now);
    assertThat(deadlines.sorted(List.of(1L, 3L, 5L, 7L, 9L))).containsExactly(7L, 9L, 3L, 5L, 1L);
  }

  /** The state may have the new lease before its grant is answered. */
  @Test
  void noLeaseRunsOutWhileOneOfItsIdIsBeingGranted() {
    granted.put(7L, 5L);
    pass(5 * SECOND);
    deadlines.grants(7);
    assertThat(look(TERM)).isEmpty();

    deadlines.granted(7, OptionalLong.empty(), now);
    assertThat(look(TERM)).containsExactly(7L);
  }

  /** A new leader sees at first what was executed, which may be less than what was committed. */
  @Test
  void anotherLifetimeIsThatOfAnotherLease() {
    granted.put(7L, 5L);
    pass(4 * SECOND);
    granted.put(7L, 20L);
    pass(20 * SECOND);
    assertThat(look(TERM)).containsExactly(7L);
  }

  @Test
  void aLeaseThatWasDueInAnEarlierTermCanBeRenewed() {
    granted.put(7L, 5L);
    pass(5 * SECOND);
    assertThat(look(TERM)).containsExactly(7L);
    assertThat(deadlines.expire(7, TERM, now)).isTrue();
    assertThat(deadlines.renew(7, 5, TERM + 2, now)).isTrue();
    assertThat(look(TERM + 2)).isEmpty();
  }
}
