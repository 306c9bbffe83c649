package sys.storage.raftcluster.operator.model;

import java.util.random.RandomGenerator;

/**
 * The Kubernetes cluster in which a sequence begins.
 *
 * @param zones 0 if the nodes have no zone label
 * @param spreads whether the scheduler keeps the pods apart. A real scheduler only prefers that
 */
public record Layout(int nodes, int zones, Volumes volumes, boolean spreads) {

  /** A laptop. */
  public static final Layout ONE_NODE = new Layout(1, 0, Volumes.ANYWHERE, true);

  /** Where a volume can be mounted after its first use. */
  public enum Volumes {
    ANYWHERE,
    ZONAL,
    LOCAL
  }

  public static Layout any(RandomGenerator random) {
    return new Layout(
        random.nextInt(2, 7),
        Math.min(3, random.nextInt(7)),
        Volumes.values()[random.nextInt(Volumes.values().length)],
        random.nextInt(3) > 0);
  }
}
