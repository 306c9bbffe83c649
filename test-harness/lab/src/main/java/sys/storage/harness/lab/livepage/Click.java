package sys.storage.harness.lab.livepage;

/**
 * A button that the user has pressed.
 *
 * @param atNanos the time of the click, in the clusters' virtual time
 */
record Click(long atNanos, Button button) {}
