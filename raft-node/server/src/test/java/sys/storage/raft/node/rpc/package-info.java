@NullMarked
package sys.storage.raft.node.rpc;

import org.jspecify.annotations.NullMarked;
