/**
 * The limits of a member's settings. A member checks them at startup, and the RaftCluster CRD is
 * generated from them. A member therefore accepts every value that the API server accepts.
 */
@NullMarked
package sys.storage.raft.client.settings;

import org.jspecify.annotations.NullMarked;
