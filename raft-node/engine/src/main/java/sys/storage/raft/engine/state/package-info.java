/**
 * The state machine: an in-memory, multi-version key-value map. The log and the snapshots provide
 * durability.
 *
 * <p>{@code KeyValueState} holds the lock and joins the parts. A write passes through {@code
 * execution} and {@code etcd} to {@code keyspace} and {@code history}. The APIs see only {@code
 * read.ReadableState}.
 */
@NullMarked
package sys.storage.raft.engine.state;

import org.jspecify.annotations.NullMarked;
