/** Records a simulated cluster as frames that show its members, logs and majorities. */
@NullMarked
package sys.storage.harness.simulation.display.recording;

import org.jspecify.annotations.NullMarked;
