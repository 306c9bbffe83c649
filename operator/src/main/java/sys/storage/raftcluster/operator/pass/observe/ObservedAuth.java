package sys.storage.raftcluster.operator.pass.observe;

import java.util.Optional;

/**
 * What the operator knows about a cluster's {@code spec.auth}.
 *
 * @param postponed whether the call that sets the password has just failed. Its next attempt waits,
 *     so that other work can proceed
 * @param failure the error of that call, if it keeps failing
 */
public record ObservedAuth(
    LookupResult<RootPassword> password, boolean postponed, Optional<String> failure) {}
