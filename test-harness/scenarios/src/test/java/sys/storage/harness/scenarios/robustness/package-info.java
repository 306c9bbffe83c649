@NullMarked
package sys.storage.harness.scenarios.robustness;

import org.jspecify.annotations.NullMarked;
