package sys.storage.raft.engine.state.command;

/**
 * One step of a transaction. Each step sees the effects of the previous steps. A transaction must
 * not write a key twice.
 */
public sealed interface Operation {

  record Put(Key key, Value value) implements Operation {}

  record Delete(Key key) implements Operation {}

  /**
   * Reads a key's revisions and version within the transaction. The result omits the key's value,
   * because the values of a thousand keys might not fit on the heap of any member.
   */
  record Get(Key key) implements Operation {}

  /**
   * Compacts the history, so that this revision becomes the oldest that can be read.
   *
   * @param revision at most the current revision
   */
  record Compact(long revision) implements Operation {}
}
