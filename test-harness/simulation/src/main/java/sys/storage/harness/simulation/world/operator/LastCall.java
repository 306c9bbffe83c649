package sys.storage.harness.simulation.world.operator;

/**
 * The admin call during which an operator process is killed.
 *
 * @param call the name in the admin API, for example {@code enter-joint}
 * @param answered whether the member executes the call and the operator dies when the answer
 *     arrives
 */
public record LastCall(String call, boolean answered) {}
