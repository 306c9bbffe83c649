@NullMarked
package sys.storage.harness.lab.compare;

import org.jspecify.annotations.NullMarked;
