package sys.storage.harness.simulation.script;

/**
 * Identifies a member by its machine and by one of the disks that the machine has had.
 *
 * @param disk 1 for the first disk, 2 after one wipe, or {@link #NEWEST} for the current disk
 */
public record MemberName(String node, int disk) {

  public static final int NEWEST = 0;

  /** The member that uses the machine's current disk. */
  public static MemberName newest(String node) {
    return new MemberName(node, NEWEST);
  }

  @Override
  public String toString() {
    return disk == NEWEST ? node : node + "#" + disk;
  }
}
