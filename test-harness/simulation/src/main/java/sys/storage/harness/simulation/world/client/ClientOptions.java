package sys.storage.harness.simulation.world.client;

/**
 * How clients behave.
 *
 * @param thinkNanos longest pause between two operations
 * @param timeoutNanos how long a client waits for an answer before it retries
 * @param readFraction the fraction of operations that are reads
 * @param leaseFraction the fraction of reads that trust the leader's lease
 * @param maxPaddingBytes the most padding that is added to a write
 * @param wanderFraction the fraction of operations that start at a random member and usually retry
 *     there until it answers
 * @param forwardFraction the fraction of requests that any member serves. The others are redirected
 *     to the leader
 */
public record ClientOptions(
    long thinkNanos,
    long timeoutNanos,
    double readFraction,
    double leaseFraction,
    int maxPaddingBytes,
    double wanderFraction,
    double forwardFraction) {}
