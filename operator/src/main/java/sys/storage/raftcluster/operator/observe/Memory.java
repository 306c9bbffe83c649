package sys.storage.raftcluster.operator.observe;

/** Everything that the operator remembers between passes. Losing it only causes extra work. */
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
