package sys.storage.raft.node;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells SIGTERM, with which Kubernetes announces the end, from Ctrl-C: to a shutdown hook both are
 * the same. The JDK has only {@code sun.misc.Signal} for it, which the compiler warns of wherever
 * it is named.
 */
final class Sigterm {

  private static final Logger log = LoggerFactory.getLogger(Sigterm.class);

  private Sigterm() {}

  /**
   * @param action runs in a thread of its own at each SIGTERM, which then does nothing else
   */
  static void handle(Runnable action) {
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      MethodHandles.Lookup lookup = MethodHandles.publicLookup();
      MethodHandle run =
          lookup
              .findVirtual(Runnable.class, "run", MethodType.methodType(void.class))
              .bindTo(action);
      Object proxy =
          MethodHandleProxies.asInterfaceInstance(
              handler, MethodHandles.dropArguments(run, 0, signal));
      var unused =
          signal
              .getMethod("handle", signal, handler)
              .invoke(null, signal.getConstructor(String.class).newInstance("TERM"), proxy);
    } catch (ReflectiveOperationException | IllegalArgumentException e) {
      log.info(
          "no graceful shutdown: SIGTERM will stop this member immediately, like Ctrl-C: {}",
          e.toString());
    }
  }
}
