package sys.storage.raft.client.admin;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import sys.storage.raft.client.Answer;

/** The admin calls that a move from or to etcd needs. Each call is idempotent. */
public interface EtcdMoveApi extends AdminApi, StandbyApi {

  /**
   * Starts a comparison, or asks for its outcome. Waits up to a second. Call this on the leader.
   */
  Answer<ComparisonStatus> compare(AdminRequest.Compare request);

  /** Passes the stored access to the primary on. Call this on a member that has it. */
  Answer<AdminResult.Standby> sharePrimaryAccess(AdminRequest.SharePrimaryAccess request);

  /** Asks the followed etcd for its alarms. Succeeds only if a majority of that etcd answers. */
  Answer<EtcdAlarms> etcdAlarms();

  /**
   * Checks whether a switch is safe, and changes nothing. Call this on a leader that supports
   * feature level 13.
   */
  Answer<EtcdCheckResult> checkEtcd();

  /**
   * The alarms of an etcd, each of which stops its writes.
   *
   * @param active their types, such as {@code NOSPACE}
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record EtcdAlarms(List<String> active) {}
}
