package sys.storage.raft.server.http;

import java.util.Optional;

/**
 * Who looks at the web page, as the member judges it now.
 *
 * @param needsLogin whether the cluster has users
 * @param user empty if the viewer has shown no valid credentials
 * @param mayCount whether the viewer may ask what fills the store
 * @param refusal why the viewer's credentials were not accepted
 */
public record Viewer(
    boolean needsLogin, Optional<String> user, boolean mayCount, Optional<String> refusal) {

  /** Any viewer of a cluster without users. */
  public static final Viewer ANYBODY = new Viewer(false, Optional.empty(), true, Optional.empty());
}
