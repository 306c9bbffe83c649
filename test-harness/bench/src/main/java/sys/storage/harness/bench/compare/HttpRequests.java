package sys.storage.harness.bench.compare;

import java.nio.file.Path;
import java.util.List;

/** The requests that {@link H2load} sends to one API of a store. */
public interface HttpRequests {

  /** Returns the request body, which is empty for a request without one. */
  byte[] body(Access access);

  /**
   * Returns the {@code h2load} arguments for a request to the leader, with the address last.
   *
   * @param body the file that holds the request body
   */
  List<String> request(Access access, Path body);
}
