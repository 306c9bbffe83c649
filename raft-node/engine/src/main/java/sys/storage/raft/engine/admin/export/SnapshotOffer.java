package sys.storage.raft.engine.admin.export;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Optional;
import java.util.UUID;

/**
 * Describes a snapshot that a member keeps open so that a backup can read it.
 *
 * @param member the name of the member
 * @param index the last log index in the snapshot, which identifies the snapshot in later calls
 * @param revision the revision of the newest change in the snapshot
 * @param stateHash the hash of the keys with their revisions, the leases and the users, computed
 *     from the member's memory, if the member still knows it
 * @param confirmed whether a majority has confirmed that the snapshot has every write that was
 *     acknowledged before the call
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
@JsonIgnoreProperties(ignoreUnknown = true)
public record SnapshotOffer(
    UUID clusterId,
    String member,
    long index,
    long revision,
    long sizeBytes,
    Optional<String> stateHash,
    boolean confirmed) {}
