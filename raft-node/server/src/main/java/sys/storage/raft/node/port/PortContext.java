package sys.storage.raft.node.port;

import java.util.Optional;
import sys.storage.raft.node.admin.ClusterAlarms;
import sys.storage.raft.node.clientlog.ClientLog;
import sys.storage.raft.node.entrance.Entrance;
import sys.storage.raft.node.entrance.InternalProtection;
import sys.storage.raft.node.export.LogWitness;
import sys.storage.raft.node.http.StartupGate;
import sys.storage.raft.node.login.Passwords;
import sys.storage.raft.node.memory.MemoryAccount;
import sys.storage.raft.node.standby.MemberClusterAccess;
import sys.storage.raft.node.state.auth.Tokens;
import sys.storage.raft.node.telemetry.NodeMetrics;
import sys.storage.raft.node.tls.NodeTls;
import sys.storage.raft.node.transport.PeerAddresses;
import sys.storage.raft.node.usage.Holdings;
import sys.storage.raft.node.usage.UsageSurvey;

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
