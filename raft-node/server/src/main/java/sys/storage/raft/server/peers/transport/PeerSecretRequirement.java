package sys.storage.raft.server.peers.transport;

import com.google.common.collect.Sets;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.resources.periodic.PeriodicCheck;
import sys.storage.raft.engine.storage.directory.DataDirectory;
import sys.storage.raft.server.clients.entrance.Guesses;

/**
 * Decides when a member with an admin secret starts to refuse peers without a proof. The member
 * waits until all other members have proved the secret, so that neither a rolling update nor the
 * introduction of a secret splits the cluster. A blank member has no cluster to split, and refuses
 * them at once. The decision survives restarts. Thread-safe.
 */
public final class PeerSecretRequirement implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(PeerSecretRequirement.class);
  private static final String MARKER = "peer-secret-required";
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final DataDirectory directory;
  private final Path marker;
  private final boolean hasSecret;
  private final PeerAuthenticator authenticator;
  private volatile boolean required;
  private volatile boolean closed;
  private volatile boolean recorded;
  private volatile List<PeriodicCheck> checks = List.of();
  private List<String> reported = List.of();

  /**
   * @param hasSecret whether the member is configured with a file of secrets, which may still be
   *     missing
   * @param refusesPeers whether a member without a secret refuses all peers at the moment
   */
  public PeerSecretRequirement(
      DataDirectory directory,
      boolean hasSecret,
      Supplier<AdminSecrets> secrets,
      Guesses guesses,
      BooleanSupplier refusesPeers)
      throws IOException {
    this.directory = directory;
    this.marker = directory.root().resolve(MARKER);
    this.hasSecret = hasSecret;
    if (!hasSecret && directory.disk().exists(marker)) {
      log.warn(
          "this member has no admin secret any more: members that still have one refuse its connections");
      directory.disk().delete(marker);
    }
    this.recorded = directory.disk().exists(marker);
    this.required = recorded || (hasSecret && directory.clusterId().isEmpty());
    this.authenticator =
        new PeerAuthenticator(
            secrets, () -> required || refusesPeers.getAsBoolean(), guesses, System::nanoTime);
  }

  public PeerAuthenticator authenticator() {
    return authenticator;
  }

  public boolean isInEffect() {
    return required;
  }

  /** Starts to ask the other members for their proofs. */
  public void start(RaftNode node, PeerTransport transport) {
    if (hasSecret) {
      authenticator.reload();
      checks =
          List.of(
              PeriodicCheck.every(INTERVAL, authenticator::reload),
              PeriodicCheck.whenDue(
                  "peer-secret", INTERVAL, () -> !recorded, () -> decide(node, transport)));
    }
  }

  private void decide(RaftNode node, PeerTransport transport) throws InterruptedException {
    if (!required && allCanProve(node, transport)) {
      required = true;
      log.info("the peer port accepts only members that know the admin secret");
    }
    record();
  }

  private boolean allCanProve(RaftNode node, PeerTransport transport) throws InterruptedException {
    Optional<RaftMember> member = node.member();
    if (member.isEmpty()) {
      return false;
    }
    CoreStatus status = member.get().status();
    Set<MemberId> members = status.configuration().members();
    // A joining member does not know all members yet, and therefore follows its leader's decision.
    if (!members.contains(node.self())) {
      Optional<MemberId> leader = status.leader().filter(it -> !it.equals(node.self()));
      return leader.isPresent()
          && transport.askForProof(node.clusterId().orElseThrow(), leader.get())
              == PeerProof.REQUIRED;
    }
    boolean allAnswered = true;
    var without = new ArrayList<String>();
    for (MemberId peer : Sets.difference(members, Set.of(node.self()))) {
      switch (transport.askForProof(node.clusterId().orElseThrow(), peer)) {
        case REQUIRED -> {
          return true;
        }
        case GIVEN -> {}
        case MISSING -> without.add(peer.name());
        case UNREACHABLE -> allAnswered = false;
      }
    }
    if (!without.isEmpty() && !without.equals(reported)) {
      log.warn(
          "the peer port checks no secret, because these members lack the admin secret: {}. Give every member the same --admin-secrets",
          String.join(", ", without));
    }
    reported = without;
    return allAnswered && without.isEmpty();
  }

  private synchronized void record() {
    if (!required || recorded || closed) {
      return;
    }
    try {
      if (!directory.disk().exists(marker)) {
        directory.disk().create(marker).close();
      }
      directory.disk().syncDirectory(directory.root());
      recorded = true;
    } catch (IOException e) {
      log.debug("cannot create {}; the member tries again: {}", marker, e.toString());
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    checks.forEach(PeriodicCheck::close);
  }
}
