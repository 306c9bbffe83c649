package sys.storage.raftcluster.operator.observe;

import java.util.Optional;
import java.util.Set;

/**
 * What the operator knows about a cluster's {@code spec.auth}.
 *
 * @param podsOfImage the names of the pods that run {@code spec.image} and do not require
 *     authentication
 * @param postponed whether the call that sets the password has just failed. Its next attempt waits,
 *     so that other work can proceed
 * @param failure the error of that call, if it keeps failing
 * @param recordedAsTooOld whether the operator has noted that the spec's {@code image} lacks the
 *     feature
 */
public record ObservedAuth(
    LookupResult<RootPassword> password,
    Set<String> podsOfImage,
    boolean postponed,
    Optional<String> failure,
    String image,
    boolean recordedAsTooOld) {}
