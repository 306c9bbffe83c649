package sys.storage.harness.scenarios.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A store that {@link H2load} can use. */
interface HttpStore extends Store {

  /** What a client sends in the body of its request; nothing where it has none. */
  byte[] body(Access access);

  /**
   * Arguments of {@code h2load} for that request to the leader, the address last.
   *
   * @param body file with the body
   */
  List<String> request(Access access, Path body);

  /** Starts the members, and returns when one of them leads. */
  void start() throws IOException;

  EtcdMembers members();
}
