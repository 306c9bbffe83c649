package sys.storage.raftcluster.operator.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Plays random sequences on all cores, and counts what they meet. Each sequence depends only on the
 * seed and its number, so a longer search begins with the sequences of a shorter one.
 */
public final class Search {

  private final long seed;
  private final int length;
  private final Map<Rare, Integer> met = new ConcurrentHashMap<>();
  private final LongAdder sequences = new LongAdder();
  private final LongAdder passes = new LongAdder();

  /**
   * @param length how many sequences each call of {@link #play} plays
   */
  public Search(long seed, int length) {
    this.seed = seed;
    this.length = length;
  }

  /**
   * A sequence's input. Without a layout, it begins before the cluster exists. Every other one
   * begins with a minimal spec.
   */
  private record Case(int number, Optional<Layout> layout, List<Incident> incidents) {

    Sequence play() {
      Sequence sequence =
          layout.map(number % 2 == 0 ? Sequence::on : Sequence::minimalOn).orElseGet(Sequence::new);
      sequence.play(incidents);
      return sequence;
    }

    Optional<Throwable> failure() {
      try {
        play();
        return Optional.empty();
      } catch (RuntimeException | AssertionError e) {
        return Optional.of(e);
      }
    }

    Case without(int position) {
      var fewer = new ArrayList<>(incidents);
      fewer.remove(position);
      return new Case(number, layout, fewer);
    }
  }

  /**
   * @throws AssertionError for the first sequence that fails, with only the incidents that it needs
   */
  public void play(
      Function<RandomGenerator, Optional<Layout>> layouts,
      Function<RandomGenerator, Incident> incidents) {
    var next = new AtomicInteger();
    var failed = new ConcurrentHashMap<Case, Throwable>();
    // Numbers are handed out in order, so every sequence before a failed one is played too.
    Runnable worker =
        () -> {
          while (failed.isEmpty()) {
            int number = next.getAndIncrement();
            if (number >= length) {
              return;
            }
            var random = new SplittableRandom((seed << Integer.SIZE) + number);
            var drawn = new Case(number, layouts.apply(random), Incidents.list(random, incidents));
            try {
              count(drawn.play());
            } catch (RuntimeException | AssertionError e) {
              failed.put(drawn, e);
            }
          }
        };
    IntStream.range(0, Runtime.getRuntime().availableProcessors())
        .parallel()
        .forEach(_ -> worker.run());
    failed.entrySet().stream()
        .min(Map.Entry.comparingByKey(Comparator.comparingInt(Case::number)))
        .ifPresent(first -> shrinkAndFail(first.getKey(), first.getValue()));
  }

  private void count(Sequence sequence) {
    sequences.increment();
    passes.add(sequence.passes());
    sequence.world().met().forEach((rare, times) -> met.merge(rare, times, Integer::sum));
  }

  private void shrinkAndFail(Case failing, Throwable failure) {
    for (int position = failing.incidents.size() - 1; position >= 0; position--) {
      Case shorter = failing.without(position);
      Optional<Throwable> same = shorter.failure().filter(it -> kind(it).equals(kind(failure)));
      if (same.isPresent()) {
        shrinkAndFail(shorter, same.get());
      }
    }
    throw new AssertionError(
        "%s%nlayout: %s%nincidents: %s%nTo repeat it: make suite NAME=test-planner SEED=%d SEQUENCES=%d"
            .formatted(
                failure.getMessage(),
                failing.layout.map(Layout::toString).orElse("one Kubernetes node"),
                failing.incidents,
                seed,
                failing.number + 1),
        failure);
  }

  private static String kind(Throwable failure) {
    return failure instanceof Broken broken ? broken.rule() : failure.getClass().getName();
  }

  public long sequences() {
    return sequences.sum();
  }

  public long passes() {
    return passes.sum();
  }

  /** Returns how often the sequences have met each rare situation. */
  public Map<Rare, Integer> met() {
    return Map.copyOf(met);
  }
}
