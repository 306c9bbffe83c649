package sys.storage.raft.server.http;

import io.javalin.http.Context;
import java.util.Objects;
import org.eclipse.jetty.server.Request;
import sys.storage.raft.engine.resources.memory.MemoryPool.Reservation;

/** Gives a route the reservation for its request's body and for the values in its response. */
public final class RequestMemory {

  private static final String ATTRIBUTE = RequestMemory.class.getName();

  private RequestMemory() {}

  /** Attaches a reservation to a request. The caller frees it once the response is written. */
  public static void attach(Request request, Reservation reservation) {
    request.setAttribute(ATTRIBUTE, reservation);
  }

  public static Reservation of(Context ctx) {
    return Objects.requireNonNull(
        ctx.<Reservation>attribute(ATTRIBUTE), "a port without request memory");
  }
}
