package sys.storage.harness.simulation.script;

import java.util.OptionalInt;

/** Rules for individual messages between members. The newest matching rule applies. */
public sealed interface MessageStep extends Step {

  Traffic traffic();

  /**
   * @param count how many messages to lose; empty for all until a pass step
   */
  record Lose(OptionalInt count, Traffic traffic) implements MessageStep {}

  /**
   * Holds messages back before they enter the network.
   *
   * @param count how many messages to hold; empty for all until a release step
   */
  record Hold(OptionalInt count, Traffic traffic) implements MessageStep {}

  /**
   * Sends messages twice.
   *
   * @param count how many messages to duplicate; empty for all until a pass step
   */
  record Duplicate(OptionalInt count, Traffic traffic) implements MessageStep {}

  /**
   * Corrupts messages so that the receiver must refuse them.
   *
   * @param count how many messages to corrupt; empty for all until a pass step
   */
  record Garble(OptionalInt count, Traffic traffic) implements MessageStep {}

  /**
   * Hands held messages to the network, which carries them as usual.
   *
   * @param count how many messages to release; empty to release all and stop holding new ones
   * @param newestFirst whether to release them in the reverse of the order in which they were sent
   */
  record Release(OptionalInt count, Traffic traffic, boolean newestFirst) implements MessageStep {}

  /** The rules for exactly this traffic end. */
  record Pass(Traffic traffic) implements MessageStep {}
}
