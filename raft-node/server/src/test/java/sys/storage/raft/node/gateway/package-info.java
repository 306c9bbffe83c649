@NullMarked
package sys.storage.raft.node.gateway;

import org.jspecify.annotations.NullMarked;
