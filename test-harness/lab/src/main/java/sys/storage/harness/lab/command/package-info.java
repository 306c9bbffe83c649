/** The subcommands of {@code bin/lab}. Each parses its options and returns an exit code. */
@NullMarked
package sys.storage.harness.lab.command;

import org.jspecify.annotations.NullMarked;
