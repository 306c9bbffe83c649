/** Keeps a member working when the operating system refuses a thread. */
@NullMarked
package sys.storage.raft.engine.resources.fallback;

import org.jspecify.annotations.NullMarked;
