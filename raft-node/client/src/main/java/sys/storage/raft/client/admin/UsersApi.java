package sys.storage.raft.client.admin;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sys.storage.raft.client.Answer;

/** The admin calls behind a RaftUser. */
public interface UsersApi {
  /**
   * Makes a user match a description. The leader refuses with {@code forbidden} if the name or a
   * quota's prefix is taken. The call is idempotent, and writes nothing if the user matches
   * already.
   */
  Answer<Declared> declareUser(AdminRequest.DeclareUser request);

  /** Removes a declared user and its quotas, but no keys. Call this on the leader. */
  Answer<Owners> removeUser(AdminRequest.RemoveUser request);

  Answer<Owners> declaredUsers();

  Answer<ClientTrust> clientTrust();

  /** What a user may do below a prefix, and the prefix's quota. A limit of 0 means none. */
  record Prefix(String prefix, boolean read, boolean write, long maxKeys, long maxBytes) {}

  /**
   * Confirms that a user matches its description.
   *
   * @param refusedQuota why a quota was skipped, if the request allowed that
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  record Declared(
      boolean alreadyDone,
      boolean authEnabled,
      List<QuotaStatus> quotas,
      boolean hasPassword,
      Optional<String> refusedQuota) {}

  /** The owner of each declared user, by the user's name. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Owners(Map<String, String> owners) {}

  /**
   * How one member treats client certificates now.
   *
   * @param authorities the text of the {@code client-ca.crt} that the member has loaded
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record ClientTrust(boolean required, String authorities) {
    public static final ClientTrust NONE = new ClientTrust(false, "");
  }
}
