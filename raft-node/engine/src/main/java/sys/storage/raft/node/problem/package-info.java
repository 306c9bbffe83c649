/** The errors that a caller receives as problem documents. */
@NullMarked
package sys.storage.raft.node.problem;

import org.jspecify.annotations.NullMarked;
