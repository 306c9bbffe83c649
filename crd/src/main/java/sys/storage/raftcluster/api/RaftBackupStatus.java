package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** What came of a backup. */
public record RaftBackupStatus(
    @JsonPropertyDescription("Current phase of the backup") BackupPhase phase,
    @JsonPropertyDescription("Latest revision that the backup contains, as the HTTP API counts it")
        long revision,
    @JsonPropertyDescription(
            "Latest revision that the backup contains, as etcdctl, changes and rewind print it")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        long etcdRevision,
    @JsonPropertyDescription("Size of the backup file in bytes") long sizeBytes,
    @JsonPropertyDescription("How long the backup took, for example 12s") String duration,
    @JsonPropertyDescription("SHA-256 checksum of the backup file") String checksum,
    @JsonPropertyDescription("Location of the backup file") String location,
    @JsonPropertyDescription(
            "Name of the backup within the destination. Use it as spec.restoreFrom.name")
        String name,
    @JsonPropertyDescription(
            "Destination that holds the backup, as configured when the backup was taken")
        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = DestinationSpec.class)
        DestinationSpec destination,
    @JsonPropertyDescription("Member from which the backup was taken") String member,
    @JsonPropertyDescription("When the backup started") String startedAt,
    @JsonPropertyDescription("When the backup completed") String completedAt,
    @JsonPropertyDescription(
            "True if no majority of the members confirmed that the backup is current. It may lack"
                + " acknowledged writes")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        boolean unconfirmed,
    @JsonPropertyDescription("Current conditions of the backup") List<Condition> conditions,
    @JsonPropertyDescription("Generation of the spec that this status reflects")
        long observedGeneration) {

  public static final RaftBackupStatus EMPTY =
      new RaftBackupStatus(
          BackupPhase.PENDING,
          0,
          0,
          "",
          "",
          "",
          "",
          DestinationSpec.NONE,
          "",
          "",
          "",
          false,
          List.of());

  public RaftBackupStatus {
    phase = phase == null ? BackupPhase.PENDING : phase;
    etcdRevision = phase == BackupPhase.SUCCEEDED ? revision + 1 : 0;
    duration = duration == null ? "" : duration;
    checksum = checksum == null ? "" : checksum;
    location = location == null ? "" : location;
    name = name == null ? "" : name;
    destination = destination == null ? DestinationSpec.NONE : destination;
    member = member == null ? "" : member;
    startedAt = startedAt == null ? "" : startedAt;
    completedAt = completedAt == null ? "" : completedAt;
    conditions = conditions == null ? List.of() : List.copyOf(conditions);
  }

  /** A result that belongs to no generation yet: see {@link #observed}. */
  public RaftBackupStatus(
      BackupPhase phase,
      long revision,
      long sizeBytes,
      String duration,
      String checksum,
      String location,
      String name,
      DestinationSpec destination,
      String member,
      String startedAt,
      String completedAt,
      boolean unconfirmed,
      List<Condition> conditions) {
    this(
        phase,
        revision,
        0,
        sizeBytes,
        duration,
        checksum,
        location,
        name,
        destination,
        member,
        startedAt,
        completedAt,
        unconfirmed,
        conditions,
        0);
  }

  /** Whether nothing more will come of it. */
  public boolean ended() {
    return phase == BackupPhase.SUCCEEDED || phase == BackupPhase.FAILED;
  }

  /**
   * The same backup at another moment.
   *
   * @param since when it was begun
   */
  public RaftBackupStatus at(
      BackupPhase now, DestinationSpec where, String since, List<Condition> others) {
    return new RaftBackupStatus(
        now,
        revision,
        etcdRevision,
        sizeBytes,
        duration,
        checksum,
        location,
        name,
        where,
        member,
        since,
        completedAt,
        unconfirmed,
        others,
        observedGeneration);
  }

  /** The same result as the status of the given generation. */
  public RaftBackupStatus observed(long generation, List<Condition> others) {
    return new RaftBackupStatus(
        phase,
        revision,
        etcdRevision,
        sizeBytes,
        duration,
        checksum,
        location,
        name,
        destination,
        member,
        startedAt,
        completedAt,
        unconfirmed,
        others,
        generation);
  }
}
