/** Decides which pass runs next, so that no cluster or namespace can hold up the others. */
@NullMarked
package sys.storage.raftcluster.operator.process.turns;

import org.jspecify.annotations.NullMarked;
