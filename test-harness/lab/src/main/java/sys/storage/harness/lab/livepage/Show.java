package sys.storage.harness.lab.livepage;

import sys.storage.raft.server.http.page.WebPage;

/** The back end of a page: simulated clusters or a real one. Thread-safe. */
public interface Show extends AutoCloseable {

  WebPage page();

  /**
   * Handles a request from the page.
   *
   * @param what the method and the path, for example {@code POST play}
   */
  Answer answer(String what, byte[] body);

  @Override
  void close();
}
