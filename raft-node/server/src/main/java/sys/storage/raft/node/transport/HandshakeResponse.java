package sys.storage.raft.node.transport;

import com.google.common.primitives.Ints;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.Response;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.websocket.client.JettyUpgradeListener;

/** Captures a peer's response to a WebSocket upgrade, including a refusal. */
final class HandshakeResponse implements JettyUpgradeListener {

  private volatile Optional<String> place = Optional.empty();
  private volatile Optional<String> refusal = Optional.empty();
  private volatile int highestLevel;
  private volatile boolean notFound;
  private volatile String proof = "";
  private volatile boolean proofRequired;
  private volatile boolean maskOptional;
  private volatile boolean sendsReceipts;

  @Override
  public void onHandshakeResponse(Request request, Response response) {
    place = Optional.ofNullable(response.getHeaders().get(HandshakeHeaders.PLACE));
    refusal = Optional.ofNullable(response.getHeaders().get(HandshakeHeaders.REFUSED));
    highestLevel =
        Optional.ofNullable(response.getHeaders().get(HandshakeHeaders.HIGHEST_LEVEL))
            .map(Ints::tryParse)
            .orElse(0);
    proof = Objects.requireNonNullElse(response.getHeaders().get(HandshakeHeaders.PROOF), "");
    proofRequired = response.getHeaders().contains(HandshakeHeaders.PROOF_REQUIRED);
    maskOptional = response.getHeaders().contains(HandshakeHeaders.MASK_OPTIONAL);
    sendsReceipts = response.getHeaders().contains(HandshakeHeaders.KEEPS_ALIVE);
    notFound = response.getStatus() == HttpStatus.NOT_FOUND_404;
  }

  /**
   * Returns the peer's {@link HandshakeHeaders#PLACE} header, or empty if the peer runs an earlier
   * release that does not send it.
   */
  Optional<String> place() {
    return place;
  }

  /** Returns {@link HandshakeHeaders#HIGHEST_LEVEL}, or 0 if the peer has not sent it. */
  int highestLevel() {
    return highestLevel;
  }

  PeerProof proof(PeerAuthenticator authenticator, PeerAuthenticator.Handshake handshake) {
    if (!authenticator.isProven(PeerAuthenticator.Side.LISTENER, handshake, proof)) {
      return PeerProof.MISSING;
    }
    return proofRequired ? PeerProof.REQUIRED : PeerProof.GIVEN;
  }

  boolean isMaskOptional() {
    return maskOptional;
  }

  boolean sendsReceipts() {
    return sendsReceipts;
  }

  boolean isNotFound() {
    return notFound;
  }

  Optional<String> refusal() {
    return refusal;
  }
}
