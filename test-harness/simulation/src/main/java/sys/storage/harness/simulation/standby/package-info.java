/** Primary and standby clusters that copy each other's logs and switch roles (rules 26 to 29). */
@NullMarked
package sys.storage.harness.simulation.standby;

import org.jspecify.annotations.NullMarked;
