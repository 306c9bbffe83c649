package sys.storage.raft.engine.storage.directory;

import java.util.Optional;
import java.util.UUID;

/**
 * The identity of a data directory.
 *
 * @param incarnation generated when the directory was first used
 * @param clusterId empty until the directory is assigned to a cluster
 * @param place the {@linkplain MemberLocation location} that the directory belongs to; empty if
 *     that is not known yet
 * @param promisedNanos the longest election timeout of this member that a leader may still rely on;
 *     0 if none is recorded yet, or an earlier release wrote the file
 */
record DataDirectoryMetadata(
    String memberName,
    UUID incarnation,
    Optional<UUID> clusterId,
    Optional<String> place,
    long promisedNanos) {

  DataDirectoryMetadata at(Optional<UUID> cluster, Optional<String> home) {
    return new DataDirectoryMetadata(memberName, incarnation, cluster, home, promisedNanos);
  }

  DataDirectoryMetadata promising(long nanos) {
    return new DataDirectoryMetadata(memberName, incarnation, clusterId, place, nanos);
  }
}
