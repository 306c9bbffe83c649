@NullMarked
package sys.storage.harness.lab.repository.architecture;

import org.jspecify.annotations.NullMarked;
