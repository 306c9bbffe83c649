@NullMarked
package sys.storage.harness.lab.picture;

import org.jspecify.annotations.NullMarked;
