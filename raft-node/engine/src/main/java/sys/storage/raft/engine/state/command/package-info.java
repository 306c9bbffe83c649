/** The commands that clients send to the state machine, its replies, and their binary encoding. */
@NullMarked
package sys.storage.raft.engine.state.command;

import org.jspecify.annotations.NullMarked;
