@NullMarked
package sys.storage.harness.lab.architecture;

import org.jspecify.annotations.NullMarked;
