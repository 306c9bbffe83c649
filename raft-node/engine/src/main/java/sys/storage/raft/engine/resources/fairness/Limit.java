package sys.storage.raft.engine.resources.fairness;

import java.util.Locale;

/**
 * Everything that a client can hold for as long as it likes. Each has a {@link Ledger}. The memory
 * and files of a request need none, because a client that stalls is cut off.
 */
public enum Limit {
  ETCD_CONNECTIONS("connections to the etcd API", "reuse one client, or close each after use"),
  HTTP_CONNECTIONS("connections to the HTTP API", "reuse connections, or close each after use"),
  METRICS_CONNECTIONS("connections to the metrics port", "close each connection after use"),
  CONNECTION_MEMORY(
      "bytes for connections, calls and watches",
      "cancel the watches and streams that are no longer read"),
  HTTP_WATCHES("watches of the HTTP API", "close the watches that are no longer read"),
  EVENT_STREAMS("event streams of the web page", "close some of the pages"),
  LEASES("leases", "reuse leases, or revoke each after use"),
  SESSIONS("sessions of the last two minutes", "keep the id of a client for all its writes");

  private final String things;
  private final String advice;

  Limit(String things, String advice) {
    this.things = things;
    this.advice = advice;
  }

  /** Returns the name of this limit in metrics and reports. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Says what a holder has of this limit. */
  public String holding(Holder holder, long held, long most) {
    return String.format(
        Locale.ROOT, "%s holds %d of the %d %s", holder.text(), held, most, things);
  }

  /** Tells a holder why it gets no more. */
  public String refusal(Holder holder, long held, long most) {
    return holding(holder, held, most) + ", and the rest is in use or kept for others: " + advice;
  }
}
