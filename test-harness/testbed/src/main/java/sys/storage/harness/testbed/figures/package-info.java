/** Statistics of a history (latency percentiles, throughput and pauses), and their targets. */
@NullMarked
package sys.storage.harness.testbed.figures;

import org.jspecify.annotations.NullMarked;
