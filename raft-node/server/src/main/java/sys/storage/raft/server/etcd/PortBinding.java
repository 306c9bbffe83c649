package sys.storage.raft.server.etcd;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The address of the etcd port, and the result of the last attempt to bind it. Thread-safe. */
public final class PortBinding {

  private static final Logger log = LoggerFactory.getLogger(PortBinding.class);

  private static final Optional<String> STARTING = Optional.of("the etcd API is still starting");

  private final InetSocketAddress address;
  private final boolean requiredAtStart;
  private volatile Optional<String> problem;
  private volatile BooleanSupplier opening = () -> false;

  /**
   * @param requiredAtStart whether the member refuses to start if the first attempt fails
   */
  public PortBinding(InetSocketAddress address, boolean requiredAtStart) {
    this.address = address;
    this.requiredAtStart = requiredAtStart;
    // The health routes answer before the first attempt. Port 0 disables the API.
    this.problem = address.getPort() == 0 ? Optional.empty() : STARTING;
  }

  InetSocketAddress address() {
    return address;
  }

  boolean isRequiredAtStart() {
    return requiredAtStart;
  }

  /** Returns why the port cannot be used and what to do, or empty after a successful attempt. */
  public Optional<String> problem() {
    return problem.or(() -> opening.getAsBoolean() ? STARTING : Optional.empty());
  }

  boolean hasFailed() {
    return problem.isPresent() && !problem.equals(STARTING);
  }

  /** Returns an error message for a failed attempt. */
  String describe(IOException failure) {
    return ("the etcd API cannot listen on port %d of %s: %s. Free the port, or set --etcd-port to"
            + " another port, or to 0 to disable the API")
        .formatted(
            address.getPort(),
            address.getHostString(),
            Throwables.getRootCause(failure).getMessage());
  }

  synchronized void failed(IOException failure) {
    String text = describe(failure) + ". The member keeps trying";
    if (!problem.equals(Optional.of(text))) {
      log.warn("{}", text);
    }
    problem = Optional.of(text);
  }

  synchronized void leftToEtcd() {
    String text =
        "port " + address.getPort() + " is left to etcd: the member opens it after the switch";
    if (!problem.equals(Optional.of(text))) {
      log.info("{}", text);
    }
    problem = Optional.of(text);
  }

  /**
   * @param opening whether the port is needed but not open yet. Outside a cluster, an attempt only
   *     checks that the port is free
   */
  synchronized void succeeded(BooleanSupplier opening) {
    this.opening = opening;
    if (hasFailed()) {
      log.info("port {} of the etcd API is available now", address.getPort());
    }
    problem = Optional.empty();
  }
}
