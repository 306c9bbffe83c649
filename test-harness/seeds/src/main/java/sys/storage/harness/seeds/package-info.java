/** Makes randomized tests repeatable, so that an old bug cannot fail an unrelated change. */
@NullMarked
package sys.storage.harness.seeds;

import org.jspecify.annotations.NullMarked;
