/**
 * A linearizability checker that depends only on the JDK. The entry point is {@link
 * sys.storage.harness.linearizability.Checker}. The packages {@code history} and {@code model}
 * define its input, {@code search} and {@code order} contain the algorithms, and {@code verdict}
 * defines its output.
 */
@NullMarked
package sys.storage.harness.linearizability;

import org.jspecify.annotations.NullMarked;
