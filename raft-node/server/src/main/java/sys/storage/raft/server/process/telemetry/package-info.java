/** A member's Prometheus metrics and log output. Nothing here affects the member's behavior. */
@NullMarked
package sys.storage.raft.server.process.telemetry;

import org.jspecify.annotations.NullMarked;
