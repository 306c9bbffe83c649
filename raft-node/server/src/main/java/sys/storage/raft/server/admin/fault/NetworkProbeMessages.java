package sys.storage.raft.server.admin.fault;

import java.util.UUID;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.message.Envelope;
import sys.storage.raft.core.message.Message;

/**
 * Creates and recognizes probes, which test the network path to a member. A probe is a heartbeat
 * response with term 0 and a {@code readRound} number that no leader ever uses. A member that does
 * not know about probes therefore ignores it.
 */
final class NetworkProbeMessages {

  private static final long NO_TERM = 0;
  private static final long NO_ROUND = Long.MIN_VALUE;

  private NetworkProbeMessages() {}

  static Message of(UUID clusterId, MemberId from, MemberId to) {
    return new Message.HeartbeatResponse(
        new Envelope(clusterId, from, to, NO_TERM), NO_ROUND, 0, 0);
  }

  static boolean isProbe(Message message) {
    return message instanceof Message.HeartbeatResponse response
        && response.readRound() == NO_ROUND;
  }
}
