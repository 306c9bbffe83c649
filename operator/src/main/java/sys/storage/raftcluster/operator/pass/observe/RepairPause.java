package sys.storage.raftcluster.operator.pass.observe;

/**
 * Why repairs of an object are paused although the object differs from its desired state.
 *
 * @param refused true if the API server refused the repair; false if another writer reverts it
 * @param why the difference, or the API server's error message
 */
public record RepairPause(boolean refused, String why) {}
