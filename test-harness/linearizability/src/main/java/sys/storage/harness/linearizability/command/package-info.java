/** The command-line tool. It reads history files, and prints one verdict per line. */
@NullMarked
package sys.storage.harness.linearizability.command;

import org.jspecify.annotations.NullMarked;
