@NullMarked
package sys.storage.harness.lab.robustness;

import org.jspecify.annotations.NullMarked;
