@NullMarked
package sys.storage.raft.engine.resources.memory;

import org.jspecify.annotations.NullMarked;
