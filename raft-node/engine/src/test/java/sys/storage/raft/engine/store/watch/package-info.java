@NullMarked
package sys.storage.raft.engine.store.watch;

import org.jspecify.annotations.NullMarked;
