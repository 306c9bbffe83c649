package sys.storage.harness.lab.robustness;

import java.util.Locale;

/** The kinds of traffic of etcd's robustness tests. */
enum Traffic {
  /** Puts, deletes, transactions, leases, and reads of the present and the past. */
  ETCD,
  /** The requests of a Kubernetes API server: conditional writes, paged lists and watches. */
  KUBERNETES;

  /** Consecutive seeds alternate, so that any two runs cover both kinds. */
  static Traffic of(long seed) {
    return values()[Math.floorMod(seed, values().length)];
  }

  /** Returns the name that the Go program takes. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
