/**
 * Deterministic simulation of whole clusters and their operator, in one thread and in virtual time.
 * All randomness comes from one seed. Invariants are checked after every event.
 *
 * <p>Some runs then check progress while disks are sick. If the disks of a minority hang or are
 * slow, a healthy member must take over and serve the clients. If all disks are slow, or one stalls
 * briefly, no election may happen.
 *
 * <p>Some runs disturb the recovered cluster once more, because some defects show only in an idle
 * cluster. Some wipe the first member while the operator can reach no other member, which must not
 * lead to a second bootstrap. Other runs add reads and writes at followers, or leases and jumping
 * clocks. A run of 2,000 seeds fails if one of the rare situations in the package {@code coverage}
 * never occurs.
 *
 * <p>Background clients and lease holders send their requests through the real {@code Store}, whose
 * timers run in virtual time. A follower's link to the leader can open late, break or go silent.
 * Three invariants check rules 36 to 39:
 *
 * <ul>
 *   <li>{@code ReadYourWrites}: a member has executed each write that it acknowledges.
 *   <li>{@code WritesAreSentOnce}: a request commits at most one log entry, and a refused request
 *       commits none.
 *   <li>{@code RenewedLeasesLive}: no leader expires a lease while a renewal that arrived in time
 *       waits at a healthy member.
 * </ul>
 *
 * <p>For speed, simulated members use a simplified state machine. Three packages run the real one:
 * {@code state} with every tenth seed, {@code watch} with every third, and {@code standby} with
 * every fifth.
 *
 * <p>The invariants allow two situations that look like violations:
 *
 * <ul>
 *   <li>A member can crash after it has stored a received snapshot, but before it has replaced its
 *       log. The snapshot and the log are separate files, and the snapshot is installed first. The
 *       member has not acknowledged anything in that batch, and recovery makes the log consistent
 *       with the snapshot.
 *   <li>A delayed request from an operator that has since died can stop a member's pod. This
 *       applies only to the request that creates the StatefulSet. Every other request is
 *       conditional on the version or UID of the object, but a new object has neither. By the time
 *       the request arrives, the cluster may need more pods than the request specifies. The pod's
 *       claim is kept, and the operator brings the pod back.
 * </ul>
 */
@NullMarked
package sys.storage.harness.simulation;

import org.jspecify.annotations.NullMarked;
