/**
 * The key-value API on port 8080, which applications use to store data. {@link
 * sys.storage.raft.client.kv.KvClient} finds the leader, and retries calls without applying them
 * twice.
 */
@NullMarked
package sys.storage.raft.client.kv;

import org.jspecify.annotations.NullMarked;
