/** Parsers for the history file formats. This package does not check linearizability. */
@NullMarked
package sys.storage.harness.linearizability.format;

import org.jspecify.annotations.NullMarked;
