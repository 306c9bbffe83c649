package sys.storage.raft.engine.state.command;

/**
 * A key with its value at some revision.
 *
 * @param createRevision the revision at which the key was most recently created
 * @param modRevision the revision that wrote this value
 * @param version the number of writes since the key was created, starting at 1
 * @param lease the id of the lease that the key is attached to; 0 for none
 */
public record KeyValue(
    Key key, Value value, long createRevision, long modRevision, long version, long lease) {

  /** The heap that the objects of a key-value pair take, besides its key and value. */
  public static final int OBJECT_BYTES = 112;

  /** A key without a lease. */
  public KeyValue(Key key, Value value, long createRevision, long modRevision, long version) {
    this(key, value, createRevision, modRevision, version, 0);
  }

  /** Returns a copy with an empty value. */
  public KeyValue withoutValue() {
    return withValue(Value.EMPTY);
  }

  public KeyValue withValue(Value other) {
    return new KeyValue(key, other, createRevision, modRevision, version, lease);
  }

  /** Bytes of key and value. */
  public int bytes() {
    return key.bytes().length + value.bytes().length;
  }
}
