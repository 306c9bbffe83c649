/** Histories of client operations, with their times and outcomes. Contains no checking logic. */
@NullMarked
package sys.storage.harness.linearizability.history;

import org.jspecify.annotations.NullMarked;
