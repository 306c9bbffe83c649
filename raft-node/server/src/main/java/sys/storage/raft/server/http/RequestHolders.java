package sys.storage.raft.server.http;

import java.util.Optional;
import org.eclipse.jetty.server.Request;
import sys.storage.raft.engine.resources.fairness.Holder;

/** Tells who holds a request before it reaches its route. Never blocks. */
@FunctionalInterface
public interface RequestHolders {

  /** For an internal port, whose clients need not be kept apart. */
  RequestHolders NONE = (_, _) -> Optional.of(Holder.NOBODY);

  /** Returns empty if the request has a password that only a slow check can confirm. */
  Optional<Holder> of(Request request, String address);
}
