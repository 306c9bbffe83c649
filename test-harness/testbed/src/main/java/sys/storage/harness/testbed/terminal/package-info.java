/** Terminal output of the laboratory: colours, tables and progress lines. */
@NullMarked
package sys.storage.harness.testbed.terminal;

import org.jspecify.annotations.NullMarked;
