package sys.storage.raft.engine.admin;

import java.io.IOException;
import sys.storage.raft.core.configuration.MemberId;

/** Reads what other members report about themselves. Calls block for a few seconds at most. */
public interface PeerReports {

  /**
   * Gets a JSON response from a member.
   *
   * @throws IOException when the member does not answer, refuses, or sends an unreadable response
   */
  <T> T read(MemberId member, String path, Class<T> type) throws IOException, InterruptedException;
}
