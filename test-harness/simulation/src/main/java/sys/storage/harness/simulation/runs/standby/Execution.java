package sys.storage.harness.simulation.runs.standby;

import java.nio.ByteBuffer;
import java.util.Optional;
import sys.storage.raft.engine.state.standby.lineage.Lineage;

/**
 * The result of one entry, which must be the same on all members of a cluster.
 *
 * @param kept present if the entry discarded writes
 */
record Execution(
    ByteBuffer reply, long hash, long revision, Lineage lineage, Optional<KeptWrites> kept) {}
