@NullMarked
package sys.storage.harness.lab.authority;

import org.jspecify.annotations.NullMarked;
