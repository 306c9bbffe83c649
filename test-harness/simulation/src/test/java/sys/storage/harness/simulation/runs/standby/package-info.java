/** Tests of a standby against the model of an etcd. */
@NullMarked
package sys.storage.harness.simulation.runs.standby;

import org.jspecify.annotations.NullMarked;
