/**
 * The administration of a member, independent of HTTP: the five steps of a membership change,
 * maintenance, the status, and the leader's checks of the other members.
 */
@NullMarked
package sys.storage.raft.engine.admin;

import org.jspecify.annotations.NullMarked;
