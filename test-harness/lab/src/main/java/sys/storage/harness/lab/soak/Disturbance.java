package sys.storage.harness.lab.soak;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.function.BooleanSupplier;
import sys.storage.harness.linearizability.format.Note;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.fault.FaultFailed;

/** Injects the deck's faults one at a time. Each is verified, held, removed and recorded. */
final class Disturbance {

  /** A fault is retried because the lack of a leader or of enough members is usually brief. */
  private static final int TRIES = 8;

  private static final long BEFORE_NEXT_TRY_MILLIS = 1_000;

  private final Faults faults;
  private final Deck deck;
  private final Events events;

  Disturbance(Faults faults, Deck deck, Events events) {
    this.faults = faults;
    this.deck = deck;
    this.events = events;
  }

  /**
   * Injects faults while {@code wanted} is true. No fault is active on return.
   *
   * @throws sys.storage.harness.testbed.cluster.StepFailed if the cluster does not recover
   */
  void run(BooleanSupplier wanted) {
    while (wanted.getAsBoolean()) {
      Deck.Card card = deck.draw();
      for (int attempt = 1; wanted.getAsBoolean() && !play(card); attempt++) {
        if (attempt == TRIES) {
          break;
        }
        Await.pause(BEFORE_NEXT_TRY_MILLIS);
      }
      Await.pause(card.restMillis());
    }
  }

  private boolean play(Deck.Card card) {
    ActiveFault begun;
    try {
      begun = faults.begin(card);
    } catch (FaultFailed e) {
      events.ineffective(card.kind(), e.reason());
      return false;
    } catch (KubernetesClientException e) {
      events.ineffective(card.kind(), String.valueOf(e.getMessage()));
      return false;
    }
    Note note = events.faultBegun(card.kind(), begun.text());
    try {
      Await.pause(card.holdMillis());
    } finally {
      begun.end().run();
      events.faultEnded(note);
    }
    return true;
  }
}
