package sys.storage.raft.client.admin;

import sys.storage.raft.client.Answer;

/** The admin call that sets up authentication. */
public interface AuthApi {

  /**
   * Sets root's password, and enables authentication. The call is idempotent: root's tokens stay
   * valid if the password is unchanged. Call this on the leader.
   */
  Answer<AdminResult.RootPasswordSet> setRootPassword(AdminRequest.SetRootPassword request);
}
