@NullMarked
package sys.storage.raft.node.login;

import org.jspecify.annotations.NullMarked;
