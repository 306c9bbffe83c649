/**
 * The page "What does joint consensus buy you?": two simulated clusters side by side, which the
 * user controls with one set of buttons.
 */
@NullMarked
package sys.storage.harness.lab.livepage;

import org.jspecify.annotations.NullMarked;
