package sys.storage.raft.core.message;

import java.util.UUID;
import sys.storage.raft.core.configuration.MemberId;

/**
 * The cluster, sender, receiver and term of a message. Kubernetes reuses names and addresses, so
 * each message names the incarnation that it is meant for. A mismatch is refused and counted.
 *
 * @param term the sender's term; in a pre-vote request the term it would campaign in
 */
public record Envelope(UUID clusterId, MemberId from, MemberId to, long term) {}
