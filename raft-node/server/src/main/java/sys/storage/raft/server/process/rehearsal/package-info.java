/**
 * Runs the code of a write, a read and a watch while the member starts. The first real request
 * would otherwise wait while the JVM initializes and links that code.
 */
@NullMarked
package sys.storage.raft.server.process.rehearsal;

import org.jspecify.annotations.NullMarked;
