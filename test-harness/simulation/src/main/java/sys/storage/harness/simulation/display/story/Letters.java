package sys.storage.harness.simulation.display.story;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import sys.storage.harness.simulation.display.picture.Happening;
import sys.storage.harness.simulation.script.MessageKind;
import sys.storage.harness.simulation.script.Traffic;
import sys.storage.raft.core.message.Message;

/** Records when each message was sent and when it was received. */
final class Letters {

  private record Letter(Message message, long sentNanos) {}

  private final List<Letter> sent = new ArrayList<>();
  private final IdentityHashMap<Message, Long> readAt = new IdentityHashMap<>();
  private long longestWayNanos;
  private long nowNanos;

  void sent(Message message, long atNanos) {
    nowNanos = atNanos;
    sent.add(new Letter(message, atNanos));
  }

  /** Records an arrival. Only the first arrival of a duplicated message counts. */
  void arrived(Message message, long atNanos) {
    nowNanos = atNanos;
    readAt.putIfAbsent(message, atNanos);
  }

  /** The messages that never arrived, in the order in which they were sent. */
  List<LostMessage> lost() {
    return sent.stream()
        .filter(letter -> !readAt.containsKey(letter.message))
        .map(letter ->
            new LostMessage(
                letter.sentNanos,
                new Traffic(
                    MessageKind.of(letter.message),
                    letter.message.envelope().from().name(),
                    letter.message.envelope().to().name())))
        .toList();
  }

  List<Happening> all() {
    var all = new ArrayList<Happening>();
    for (Letter letter : sent) {
      Long read = readAt.get(letter.message);
      if (read != null) {
        longestWayNanos = Math.max(longestWayNanos, read - letter.sentNanos);
      }
    }
    for (Letter letter : sent) {
      all.add(
          new Happening.Sent(
              letter.sentNanos,
              letter.message.envelope().from().name(),
              letter.message.envelope().to().name(),
              PictureLabels.traffic(letter.message),
              PictureLabels.of(letter.message),
              arrival(letter)));
    }
    return all;
  }

  /** An undelivered message counts as lost once it is older than the longest observed delay. */
  private Happening.Arrival arrival(Letter letter) {
    Long read = readAt.get(letter.message);
    if (read != null) {
      return new Happening.Arrival.At(read);
    }
    return nowNanos - letter.sentNanos > longestWayNanos
        ? new Happening.Arrival.Lost()
        : new Happening.Arrival.Open();
  }
}
