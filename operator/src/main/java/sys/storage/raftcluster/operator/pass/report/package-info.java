/**
 * Reports to users through the status, its conditions, and events. The reports are pure functions
 * of what was observed, decided and done. An unchanged status is not written.
 */
@NullMarked
package sys.storage.raftcluster.operator.pass.report;

import org.jspecify.annotations.NullMarked;
