package sys.storage.raft.server.admin.adminapi;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.Optional;

/**
 * The URLs that the user has chosen for the clients of one member.
 *
 * @param client the URL of the key-value API
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record AdvertisedUrls(Optional<String> client, Optional<String> etcd) {

  public static final String PATH = "/admin/advertised-urls";
  public static final AdvertisedUrls NONE = new AdvertisedUrls(Optional.empty(), Optional.empty());
}
