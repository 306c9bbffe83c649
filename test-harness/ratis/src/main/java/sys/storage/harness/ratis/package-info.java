/**
 * Apache Ratis, a library for replicated state machines on the JVM, with the counter of its own
 * examples: what {@code make suite NAME=bench-ratis} measures beside this project.
 */
@NullMarked
package sys.storage.harness.ratis;

import org.jspecify.annotations.NullMarked;
