@NullMarked
package sys.storage.harness.bench;

import org.jspecify.annotations.NullMarked;
