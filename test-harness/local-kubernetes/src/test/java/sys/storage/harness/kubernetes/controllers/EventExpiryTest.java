package sys.storage.harness.kubernetes.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import sys.storage.harness.kubernetes.api.ResourceApi;
import sys.storage.harness.kubernetes.api.WriteOptions;
import sys.storage.harness.kubernetes.api.resource.BuiltInTypes;
import sys.storage.harness.kubernetes.api.resource.ResourceTypes;
import sys.storage.harness.kubernetes.api.store.ObjectKey;
import sys.storage.harness.kubernetes.api.store.ObjectStore;
import sys.storage.harness.kubernetes.json.Json;

class EventExpiryTest {
  private static final ObjectKey EVENT = new ObjectKey("events", "default", "told");

  private final ResourceApi api =
      new ResourceApi(new ObjectStore(10), new ResourceTypes(BuiltInTypes.all()));
  private final AtomicLong nanos = new AtomicLong(-5);
  private final EventExpiry expiry = new EventExpiry(api, nanos::get);

  @Test
  void anEventLivesForAnHourOfThisMachineWhateverTheWallClockSays() {
    ObjectNode namespace = Json.object();
    namespace.putObject("metadata").put("name", "default");
    api.create(api.type("namespaces"), "", namespace, WriteOptions.by("test"));
    ObjectNode event = Json.object().put("lastTimestamp", "2001-01-01T00:00:00Z");
    event.putObject("metadata").put("name", "told");
    event.putObject("involvedObject").put("namespace", "default");
    api.create(api.type("events"), "default", event, WriteOptions.by("test"));

    assertThat(expiry.reconcile(EVENT)).contains(EventExpiry.LIFE);
    nanos.addAndGet(EventExpiry.LIFE.minusSeconds(1).toNanos());
    assertThat(expiry.reconcile(EVENT)).contains(Duration.ofSeconds(1));
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    assertThat(expiry.reconcile(EVENT)).isEmpty();
    assertThat(api.store().get(EVENT)).isEmpty();
  }
}
