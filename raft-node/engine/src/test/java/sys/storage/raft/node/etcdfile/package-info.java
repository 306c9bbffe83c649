@NullMarked
package sys.storage.raft.node.etcdfile;

import org.jspecify.annotations.NullMarked;
