package sys.storage.raft.server.process;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles SIGTERM, which Kubernetes sends to stop a pod, separately from Ctrl-C. A shutdown hook
 * cannot tell the two apart. The JDK's only API for this is {@code sun.misc.Signal}. This class
 * uses reflection, because the compiler warns about every direct reference to that API.
 */
public final class SigtermHandler {

  private static final Logger log = LoggerFactory.getLogger(SigtermHandler.class);

  private SigtermHandler() {}

  /**
   * Replaces the JVM's default handling of SIGTERM, so the signal no longer ends the process.
   *
   * @param action runs in a new thread on each SIGTERM
   */
  public static void handle(Runnable action) {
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
      var _ =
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
