@NullMarked
package sys.storage.harness.lab.soak;

import org.jspecify.annotations.NullMarked;
