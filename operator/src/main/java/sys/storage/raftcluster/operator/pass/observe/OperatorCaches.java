package sys.storage.raftcluster.operator.pass.observe;

/** Everything that the operator remembers between passes. Losing it only causes extra work. */
public record OperatorCaches(
    DriftRepairLimiter repairs,
    DesiredStateDiffCache comparisons,
    AdminSecretCache secrets,
    TlsSecretCache certificates,
    PrimaryAccessTracker primaries,
    RootPasswordTracker rootPasswords,
    TopologyCache topology) {

  public OperatorCaches() {
    this(
        new DriftRepairLimiter(),
        new DesiredStateDiffCache(),
        new AdminSecretCache(),
        new TlsSecretCache(),
        new PrimaryAccessTracker(),
        new RootPasswordTracker(),
        new TopologyCache());
  }

  /** Forgets a cluster that is gone. */
  public void forget(String cluster) {
    repairs.forget(cluster);
    comparisons.forget(cluster);
    secrets.forget(cluster);
    certificates.forget(cluster);
    primaries.forget(cluster);
    rootPasswords.forget(cluster);
    topology.forget(cluster);
  }
}
