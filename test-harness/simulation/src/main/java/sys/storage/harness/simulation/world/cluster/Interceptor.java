package sys.storage.harness.simulation.world.cluster;

import java.util.function.Consumer;
import sys.storage.raft.core.message.Message;

/** Intercepts messages between members before they enter the network. */
@FunctionalInterface
public interface Interceptor {

  /**
   * A member has sent a message.
   *
   * @param carry passes the message, or a modified one, to the network; it may be called at any
   *     time and any number of times, including never
   */
  void sent(Message message, Consumer<Message> carry);
}
