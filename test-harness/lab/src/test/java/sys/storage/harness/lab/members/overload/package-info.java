/**
 * Tests that no request ends a member: real processes with the default heap get more than their
 * memory can hold at once. The clients discard what they read, so that they leave the machine to
 * the members.
 */
@NullMarked
package sys.storage.harness.lab.members.overload;

import org.jspecify.annotations.NullMarked;
