package sys.storage.raftcluster.operator.observe;

/** All that the operator remembers from one pass to the next; without it a pass only costs more. */
public record Memory(
    Repairs repairs,
    ComparisonCache comparisons,
    KnownSecrets secrets,
    KnownCertificates certificates,
    KnownPrimaries primaries) {

  public Memory() {
    this(
        new Repairs(),
        new ComparisonCache(),
        new KnownSecrets(),
        new KnownCertificates(),
        new KnownPrimaries());
  }

  /** Forgets a cluster that is gone. */
  public void forget(String cluster) {
    repairs.forget(cluster);
    comparisons.forget(cluster);
    secrets.forget(cluster);
    certificates.forget(cluster);
    primaries.forget(cluster);
  }
}
