/**
 * The entry point of {@code raft-node}. Images and scripts start {@code Main} by its full name, so
 * it stays in this package. It reads the {@code settings}, and then starts the member's {@code
 * process} or runs one of the subcommands.
 */
@NullMarked
package sys.storage.raft.server;

import org.jspecify.annotations.NullMarked;
