@NullMarked
package sys.storage.harness.testbed.picture;

import org.jspecify.annotations.NullMarked;
