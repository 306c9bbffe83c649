/** The errors that a caller receives as problem documents. */
@NullMarked
package sys.storage.raft.engine.admin.problem;

import org.jspecify.annotations.NullMarked;
