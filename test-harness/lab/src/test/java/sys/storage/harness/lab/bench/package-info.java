@NullMarked
package sys.storage.harness.lab.bench;

import org.jspecify.annotations.NullMarked;
