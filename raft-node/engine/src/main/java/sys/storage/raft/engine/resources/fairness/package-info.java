/** The rule by which clients share a limit, and the counts of what each of them holds. */
@NullMarked
package sys.storage.raft.engine.resources.fairness;

import org.jspecify.annotations.NullMarked;
