package sys.storage.harness.simulation.runs.watch;

import java.util.Optional;

/**
 * What a write did to one key.
 *
 * @param value empty when the key was deleted
 */
public record Change(String key, Optional<String> value) {

  @Override
  public String toString() {
    return value.map(written -> key + "=" + written).orElse("no " + key);
  }
}
