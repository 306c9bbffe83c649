package sys.storage.raftcluster.operator.tls;

import java.time.Instant;

/**
 * The current step of a change of the members' certificate authority.
 *
 * @param presented whether the members have been given the certificate from the new authority
 * @param until when the step ends
 */
public record AuthorityChange(boolean presented, Instant until) {}
