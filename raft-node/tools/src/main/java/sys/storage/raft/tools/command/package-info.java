/**
 * The subcommands {@code restore}, {@code voters} and {@code recover} of {@code raft-node}: their
 * flags, output and exit codes. The backup commands have a module of their own.
 */
@NullMarked
package sys.storage.raft.tools.command;

import org.jspecify.annotations.NullMarked;
