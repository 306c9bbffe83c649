/**
 * The entry point of a member's process. This package reads the settings from the environment and
 * the command line, and wires the subpackages together. The store's logic is in the subpackages.
 */
@NullMarked
package sys.storage.raft.node;

import org.jspecify.annotations.NullMarked;
