/** Terminal output of the laboratory: colours, tables and progress lines. */
@NullMarked
package sys.storage.harness.lab.terminal;

import org.jspecify.annotations.NullMarked;
