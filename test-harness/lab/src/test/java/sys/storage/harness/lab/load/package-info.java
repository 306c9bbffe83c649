@NullMarked
package sys.storage.harness.lab.load;

import org.jspecify.annotations.NullMarked;
