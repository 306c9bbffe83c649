/** Lets the short tasks of several requests share a thread. */
@NullMarked
package sys.storage.raft.node.threads;

import org.jspecify.annotations.NullMarked;
