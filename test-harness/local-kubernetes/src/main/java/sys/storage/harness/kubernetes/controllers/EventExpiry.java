package sys.storage.harness.kubernetes.controllers;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import sys.storage.harness.kubernetes.api.DeleteOptions;
import sys.storage.harness.kubernetes.api.ResourceApi;
import sys.storage.harness.kubernetes.api.store.Change;
import sys.storage.harness.kubernetes.api.store.ObjectKey;
import sys.storage.harness.kubernetes.json.Meta;

/**
 * Forgets events an hour after they were written last, as the real API server does. The hour is
 * measured here: times that clients give may be anything, and the wall clock may be set meanwhile.
 */
public final class EventExpiry implements Controller {
  static final Duration LIFE = Duration.ofHours(1);

  private final ResourceApi api;
  private final LongSupplier nanoTime;
  private final Map<ObjectKey, Seen> seen = new HashMap<>();

  private record Seen(String resourceVersion, long nanos) {}

  public EventExpiry(ResourceApi api) {
    this(api, System::nanoTime);
  }

  EventExpiry(ResourceApi api, LongSupplier nanoTime) {
    this.api = api;
    this.nanoTime = nanoTime;
  }

  @Override
  public String name() {
    return "event-expiry";
  }

  @Override
  public Stream<ObjectKey> affectedBy(Change change) {
    return change.key().resource().equals("events") ? Stream.of(change.key()) : Stream.empty();
  }

  @Override
  public Optional<Duration> reconcile(ObjectKey key) {
    Optional<String> version = api.store().get(key).map(Meta::resourceVersion);
    if (version.isEmpty()) {
      seen.remove(key);
      return Optional.empty();
    }
    long now = nanoTime.getAsLong();
    Seen write =
        seen.compute(
            key,
            (_, known) ->
                known != null && known.resourceVersion().equals(version.get())
                    ? known
                    : new Seen(version.get(), now));
    Duration left = LIFE.minusNanos(now - write.nanos());
    if (left.isPositive()) {
      return Optional.of(left);
    }
    api.delete(
        api.types().find("", "v1", "events").orElseThrow(),
        key.namespace(),
        key.name(),
        DeleteOptions.PLAIN);
    return Optional.empty();
  }
}
