@NullMarked
package sys.storage.harness.testbed.load;

import org.jspecify.annotations.NullMarked;
