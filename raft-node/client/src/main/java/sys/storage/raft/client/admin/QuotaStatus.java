package sys.storage.raft.client.admin;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

/**
 * How much of a prefix's quota is used. A limit of 0 means none.
 *
 * @param prefix a byte that is no visible text, and the backslash, appear as {@code \xNN}
 * @param user the declared user that the quota belongs to, or empty
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record QuotaStatus(
    String prefix, long keys, long maxKeys, long bytes, long maxBytes, String user) {
  /** Returns the used share of the limit that is nearer. It can exceed 1. */
  public double share() {
    return Math.max(
        maxKeys == 0 ? 0 : (double) keys / maxKeys, maxBytes == 0 ? 0 : (double) bytes / maxBytes);
  }
}
