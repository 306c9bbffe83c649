package sys.storage.raft.engine.storage.snapshot;

/** Receives progress reports of a long task. It is called often, so it must be quick. */
@FunctionalInterface
public interface ProgressListener {

  ProgressListener UNSEEN = (_, _, _) -> {};

  /**
   * @param work the current activity, for example "reading the keys"
   * @param total the approximate final value of {@code done}
   */
  void at(String work, long done, long total);
}
