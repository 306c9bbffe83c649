@NullMarked
package sys.storage.raft.engine.etcdfile;

import org.jspecify.annotations.NullMarked;
