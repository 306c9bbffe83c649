/**
 * The scenario language: the records that represent a scenario, its parser and its printer. This
 * package does not run scenarios.
 */
@NullMarked
package sys.storage.harness.simulation.script;

import org.jspecify.annotations.NullMarked;
