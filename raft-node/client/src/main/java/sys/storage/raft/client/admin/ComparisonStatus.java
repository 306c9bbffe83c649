package sys.storage.raft.client.admin;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;

/**
 * The progress or the outcome of a comparison between a cluster and an etcd.
 *
 * @param state {@link #RUNNING}, {@link #EQUAL}, {@link #DIFFERENT} or {@link #FAILED}
 * @param message one line: the progress, the counts, or the reason for the failure
 * @param examples the first differences, with escaped keys and without values
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record ComparisonStatus(String state, String message, List<String> examples) {

  /** The comparison has no outcome yet. */
  public static final String RUNNING = "running";

  /** Everything was compared, and nothing differs. */
  public static final String EQUAL = "equal";

  /** At least one difference is certain. */
  public static final String DIFFERENT = "different";

  /** The stores could not be compared, so they may or may not be equal. */
  public static final String FAILED = "failed";

  public ComparisonStatus {
    examples = List.copyOf(examples);
  }
}
