package sys.storage.raft.client.kv;

import sys.storage.raft.client.Problem;

/** The outcome of an operation, as far as the client learned it before the deadline. */
public sealed interface Outcome<T> {

  /** The operation took effect exactly once. */
  record Done<T>(T value) implements Outcome<T> {}

  /** The operation did not take effect and never will. */
  record Refused<T>(Problem problem) implements Outcome<T> {}

  /** The operation may have taken effect, or may still do so. Read the key before you act. */
  record Unknown<T>(String reason) implements Outcome<T> {}
}
