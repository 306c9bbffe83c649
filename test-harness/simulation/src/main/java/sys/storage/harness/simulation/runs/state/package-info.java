/**
 * Runs the product's real state machine on members with different settings.
 *
 * <p>Members with different settings execute the same random log, restart, and create new clusters
 * from old backups. Their replies and states must be equal, and no revision may be assigned twice.
 * After each restart, a client retries its last write, which no member may execute again. {@code
 * SettingsAndTheLogTest} runs a similar test with real processes. The processes differ in heap
 * size, locale, time zone, and every environment variable that a member reads.
 */
@NullMarked
package sys.storage.harness.simulation.runs.state;

import org.jspecify.annotations.NullMarked;
