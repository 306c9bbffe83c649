package sys.storage.raft.server.http.page;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Optional;
import sys.storage.raft.client.ConfigurationView;

/**
 * A log entry, summarized for display.
 *
 * @param kind {@code blank}, {@code configuration}, {@code feature-level}, or the type of a
 *     command: {@code put}, {@code delete}, {@code transaction}, {@code compaction}, {@code lease},
 *     {@code users}, {@code other}
 * @param key the written key, truncated if it is long; present only if the viewer may read it
 * @param value the written value, truncated and hidden in the same way
 * @param configuration the configuration that takes effect with this entry
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
@JsonIgnoreProperties(ignoreUnknown = true)
public record LogEntrySummary(
    long index,
    long term,
    String kind,
    Optional<String> key,
    Optional<String> value,
    Optional<ConfigurationView> configuration) {

  /** Returns a copy without the key and the value. */
  public LogEntrySummary withoutKey() {
    return new LogEntrySummary(
        index, term, kind, Optional.empty(), Optional.empty(), configuration);
  }
}
