package sys.storage.harness.simulation.runs.watch;

/**
 * A violated watch guarantee.
 *
 * @param text a sentence that names the watch and the revision
 */
public record Breach(Guarantee guarantee, String text) {}
