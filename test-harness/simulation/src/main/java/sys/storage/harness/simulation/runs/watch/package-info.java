/**
 * Checks watches of the etcd API against etcd's guarantees. Members apply one log, each at its own
 * pace, while clients watch on any of them.
 *
 * <p>Members execute the same log at different speeds. They fall behind, restart from an old
 * snapshot, and receive a new snapshot. Clients watch on any member, read slowly and lose their
 * connections. They then resume after the last revision that they saw, possibly on another member.
 * The history is compacted throughout the test.
 *
 * <p>In half of the runs, members have room for the history that watches still need. The invariant
 * {@code WatchesSurviveWrites} then requires that no running watch is cancelled, unless its member
 * installs a snapshot.
 */
@NullMarked
package sys.storage.harness.simulation.runs.watch;

import org.jspecify.annotations.NullMarked;
