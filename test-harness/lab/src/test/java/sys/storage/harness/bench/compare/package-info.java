@NullMarked
package sys.storage.harness.bench.compare;

import org.jspecify.annotations.NullMarked;
