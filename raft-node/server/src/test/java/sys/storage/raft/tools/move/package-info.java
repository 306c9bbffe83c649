/**
 * Moves a store under load and faults from a real etcd to three members, and back: {@code make
 * test-move}. {@code Move} has the steps, {@code Faults} what goes wrong, and {@code Clients} the
 * checks.
 */
@NullMarked
package sys.storage.raft.tools.move;

import org.jspecify.annotations.NullMarked;
