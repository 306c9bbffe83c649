/** One real operator with many clusters, most of whose members are played. */
@NullMarked
package sys.storage.harness.lab.operator.fleet;

import org.jspecify.annotations.NullMarked;
