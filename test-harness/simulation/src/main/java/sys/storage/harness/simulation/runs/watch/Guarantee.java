package sys.storage.harness.simulation.runs.watch;

import java.util.Locale;

/** What etcd promises of its watches: "KV API guarantees" in its documentation. */
public enum Guarantee {
  /** Events come in the order of their revisions. */
  ORDERED,
  /** No event is delivered twice. */
  UNIQUE,
  /** All events of a revision arrive in one response. */
  ATOMIC,
  /** No event is left out between two others. */
  RELIABLE,
  /** A new watch can resume after a broken watch's last revision, if the history still has it. */
  RESUMABLE,
  /** When progress up to a revision is reported, all events up to it have been delivered. */
  BOOKMARKABLE;

  /** Returns the guarantee as an adjective, for a sentence about a watch. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
