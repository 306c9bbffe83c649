/**
 * The binary protocol of {@code GET /stream}, for clients that need high throughput. One WebSocket
 * connection carries many concurrent operations.
 */
@NullMarked
package sys.storage.raft.client.stream;

import org.jspecify.annotations.NullMarked;
