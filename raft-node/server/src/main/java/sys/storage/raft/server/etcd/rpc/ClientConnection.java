package sys.storage.raft.server.etcd.rpc;

import io.grpc.Attributes;
import io.grpc.Status;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.ssl.SslHandler;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.MemoryPool.Reservation;
import sys.storage.raft.server.clients.entrance.Entrance;
import sys.storage.raft.server.http.ClientQuota;

/** A connection of the etcd port, with its slot in the port's quota. Thread-safe. */
public final class ClientConnection {

  public static final Attributes.Key<ClientConnection> KEY = Attributes.Key.create("connection");

  /** The time for a handshake and a login, which may show that the client has room after all. */
  private static final long FIRST_CALL_MILLIS = 5_000;

  /** The time for sending a refusal. */
  private static final long REFUSAL_MILLIS = 200;

  private final Channel channel;
  private final ClientQuota.Slot slot;
  private final Reservation memory;
  private final Entrance entrance;
  private final boolean trusted;
  private volatile boolean lacksTls;

  public ClientConnection(
      Channel channel, ClientQuota.Slot slot, MemoryAccount account, Entrance entrance) {
    this.entrance = entrance;
    this.trusted = entrance.trusts(channel.remoteAddress(), channel.localAddress());
    this.channel = channel;
    this.slot = slot;
    this.memory = account.newReservation(slot.holder());
    var _ =
        channel
            .closeFuture()
            .addListener(_ -> {
              slot.close();
              memory.close();
            });
    closeIfRefused(FIRST_CALL_MILLIS);
  }

  public static ClientConnection of(Attributes client) {
    return Objects.requireNonNull(client.get(KEY));
  }

  /** See {@link Entrance#trusts}. */
  public boolean isTrusted() {
    return trusted;
  }

  /**
   * Refuses all calls, because the connection uses plain text. It stays open for a moment, because
   * a client that is only disconnected retries until its deadline, and never learns why.
   */
  public void refuseForLackOfTls() {
    lacksTls = true;
    var _ =
        channel
            .eventLoop()
            .schedule(
                () -> SlowClients.disconnect(channel), FIRST_CALL_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Returns why no call may begin on this connection. */
  public Optional<Status> refusal() {
    return lacksTls
        ? Optional.of(Status.UNAUTHENTICATED.withDescription(entrance.tlsRequired()))
        : Optional.empty();
  }

  /** Like {@link #refusal()}, for an HTTP request, which a browser may have sent. */
  public Optional<Status> refusal(HttpHeaders headers) {
    return entrance
        .otherSites()
        .refusal(
            name -> Optional.ofNullable(headers.get(name)),
            channel.localAddress(),
            channel.pipeline().get(SslHandler.class) != null)
        .map(Status.PERMISSION_DENIED::withDescription)
        .or(this::refusal);
  }

  public Holder holder() {
    return slot.holder();
  }

  public String address() {
    return slot.address();
  }

  /** Returns a reservation that has the holder and the lifetime of this connection. */
  public Reservation memory() {
    return memory;
  }

  /** See {@link ClientQuota.Slot#claim}. A refused connection is closed shortly afterwards. */
  public Optional<String> claim(Holder sender) {
    Holder before = slot.holder();
    Optional<String> refusal = slot.claim(sender);
    if (!slot.holder().equals(before)) {
      memory.handTo(slot.holder());
    }
    closeIfRefused(REFUSAL_MILLIS);
    return refusal;
  }

  private void closeIfRefused(long millis) {
    if (slot.isRefused() && channel.isOpen()) {
      Runnable close =
          () -> {
            if (slot.isRefused()) {
              SlowClients.disconnect(channel);
            }
          };
      var _ = channel.eventLoop().schedule(close, millis, TimeUnit.MILLISECONDS);
    }
  }
}
