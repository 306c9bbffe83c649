package sys.storage.raft.server.clients.port;

import java.util.Optional;
import sys.storage.raft.engine.admin.ClusterAlarms;
import sys.storage.raft.engine.admin.export.LogWitness;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.standby.MemberClusterAccess;
import sys.storage.raft.engine.state.auth.Tokens;
import sys.storage.raft.server.admin.usage.Holdings;
import sys.storage.raft.server.admin.usage.UsageSurvey;
import sys.storage.raft.server.clients.clientlog.ClientLog;
import sys.storage.raft.server.clients.entrance.Entrance;
import sys.storage.raft.server.clients.entrance.InternalProtection;
import sys.storage.raft.server.clients.login.Passwords;
import sys.storage.raft.server.http.StartupGate;
import sys.storage.raft.server.peers.transport.PeerAddresses;
import sys.storage.raft.server.process.telemetry.NodeMetrics;
import sys.storage.raft.tls.NodeTls;

/**
 * The parts of a member that its HTTP, etcd and admin ports use.
 *
 * @param passwords shared, so that the process verifies only one password at a time
 * @param tls empty if the member does not use TLS
 */
public record PortContext(
    MemberClusterAccess cluster,
    PeerAddresses addresses,
    ClusterAlarms alarms,
    StartupGate gate,
    Passwords passwords,
    Tokens tokens,
    ClientLog clientLog,
    UsageSurvey usage,
    Holdings holdings,
    LogWitness log,
    Optional<NodeTls> tls,
    NodeMetrics metrics,
    MemoryAccount account,
    Entrance entrance,
    InternalProtection internal) {}
