package sys.storage.raftcluster.operator.observe;

import java.util.Optional;
import java.util.Set;

/**
 * What the operator knows about a cluster's {@code spec.auth}.
 *
 * @param podsOfImage the names of the pods that run {@code spec.image}
 * @param postponed whether the call that sets the password has just failed. Its next attempt waits,
 *     so that other work can proceed
 * @param failure the error of that call, if it keeps failing
 */
public record ObservedAuth(
    LookupResult<RootPassword> password,
    Set<String> podsOfImage,
    boolean postponed,
    Optional<String> failure) {}
