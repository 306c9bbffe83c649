/** The subcommands of {@code raft-node}, apart from those for backups: their flags and output. */
@NullMarked
package sys.storage.raft.tools.command;

import org.jspecify.annotations.NullMarked;
