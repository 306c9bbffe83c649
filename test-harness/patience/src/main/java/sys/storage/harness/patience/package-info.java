/**
 * Lets tests and the lab share a machine with other work. Timeouts are given for a quiet machine,
 * and grow as other processes take CPU time. Ports are reserved across processes.
 */
@NullMarked
package sys.storage.harness.patience;

import org.jspecify.annotations.NullMarked;
