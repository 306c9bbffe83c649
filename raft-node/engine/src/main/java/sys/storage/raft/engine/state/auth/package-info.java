/** Users, roles and permissions, following etcd's model. They are part of the state machine. */
@NullMarked
package sys.storage.raft.engine.state.auth;

import org.jspecify.annotations.NullMarked;
