package sys.storage.raft.server.peers.transport;

import com.google.common.primitives.Ints;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.Response;
import org.eclipse.jetty.websocket.client.JettyUpgradeListener;
import sys.storage.raft.client.settings.FeatureLevel;

/** Captures a peer's response to a WebSocket upgrade, including a refusal. */
final class HandshakeResponse implements JettyUpgradeListener {

  private volatile String place = "";
  private volatile Optional<String> refusal = Optional.empty();
  private volatile int highestLevel;
  private volatile String proof = "";
  private volatile boolean proofRequired;

  @Override
  public void onHandshakeResponse(Request request, Response response) {
    place = Objects.requireNonNullElse(response.getHeaders().get(HandshakeHeaders.PLACE), "");
    refusal = Optional.ofNullable(response.getHeaders().get(HandshakeHeaders.REFUSED));
    highestLevel =
        Optional.ofNullable(response.getHeaders().get(HandshakeHeaders.HIGHEST_LEVEL))
            .map(Ints::tryParse)
            .orElse(0);
    proof = Objects.requireNonNullElse(response.getHeaders().get(HandshakeHeaders.PROOF), "");
    proofRequired = response.getHeaders().contains(HandshakeHeaders.PROOF_REQUIRED);
  }

  /** Returns why this member must not use the connection, if there is a reason. */
  Optional<String> objection(CopiedMemberGuard locationCheck) {
    if (highestLevel < FeatureLevel.LOWEST) {
      return Optional.of(
          "it runs a release before %s. Upgrade all members to that release first, or stop all of them and start this one"
              .formatted(FeatureLevel.OLDEST_RELEASE));
    }
    // The connection may have reached a process that runs on a copy of the peer's disk, through
    // the fallback IP address or through a host name in another cluster's DNS.
    return locationCheck.objection(Optional.of(place));
  }

  PeerProof proof(PeerAuthenticator authenticator, PeerAuthenticator.Handshake handshake) {
    if (!authenticator.isProven(PeerAuthenticator.Side.LISTENER, handshake, proof)) {
      return PeerProof.MISSING;
    }
    return proofRequired ? PeerProof.REQUIRED : PeerProof.GIVEN;
  }

  Optional<String> refusal() {
    return refusal;
  }
}
