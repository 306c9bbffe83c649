package sys.storage.harness.lab.soak;

/**
 * A fault that has taken effect.
 *
 * @param text describes the affected members, for the output
 * @param end removes the fault, and returns once its effect is over
 */
record ActiveFault(String text, Runnable end) {}
