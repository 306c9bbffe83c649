/**
 * The admin API on port 9090: the five steps of a membership change (add-learner, catch-up,
 * enter-joint, commit-new and leave-joint), and the status that an operator needs to decide on each
 * step.
 */
@NullMarked
package sys.storage.raft.node.admin;

import org.jspecify.annotations.NullMarked;
