package sys.storage.harness.lab.reproduction;

/**
 * The violation that an unsafe run has demonstrated.
 *
 * @param first the commit that was acknowledged first
 * @param second the commit that contradicts the first
 * @param loss one sentence that says what a user lost
 */
record Evidence(Commit first, Commit second, String loss) {}
