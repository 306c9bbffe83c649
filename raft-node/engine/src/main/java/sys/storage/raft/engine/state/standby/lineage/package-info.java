/**
 * The replicated facts that relate a primary cluster to its standbys: epochs, roles, and the
 * commands that change them. Rules 26 to 29 of docs/internals/protocol.md explain them.
 */
@NullMarked
package sys.storage.raft.engine.state.standby.lineage;

import org.jspecify.annotations.NullMarked;
