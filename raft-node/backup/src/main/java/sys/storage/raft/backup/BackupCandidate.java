package sys.storage.raft.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A member that could supply a backup.
 *
 * @param isCurrent see {@link BackupSource#isCurrent}
 */
record BackupCandidate(String member, BackupSource.Standing standing, boolean isCurrent) {

  private static final Duration PAUSE = Duration.ofMillis(500);

  /**
   * Returns the members that may supply a backup, best first (rule 30 in
   * docs/internals/protocol.md). The leader comes last, because it is busy with clients.
   *
   * @throws IOException when there is none
   */
  static List<BackupCandidate> find(
      BackupSource calls, List<String> members, BackupTaker.Quorum quorum, InstantSource clock)
      throws IOException, InterruptedException {
    Instant deadline = clock.instant().plus(quorum.patience());
    List<BackupCandidate> answering = ask(calls, members);
    // An idle follower connects to its leader only at the first call, so it gets a second one.
    boolean askAgain = !answering.stream().allMatch(BackupCandidate::isCurrent);
    while (askAgain && clock.instant().isBefore(deadline)) {
      Thread.sleep(PAUSE);
      answering = ask(calls, members);
      askAgain = answering.stream().noneMatch(BackupCandidate::isCurrent);
    }
    if (answering.stream().anyMatch(BackupCandidate::isCurrent)) {
      return answering.stream()
          .filter(BackupCandidate::isCurrent)
          .sorted(Comparator.comparing(candidate -> candidate.standing.leads()))
          .toList();
    }
    if (!quorum.isOptional()) {
      throw new IOException(
          ("no majority confirms that a member has every acknowledged write; %d of %d members"
                  + " answer. To save what those members have, set spec.allowUnconfirmed in a new"
                  + " RaftBackup, or use --allow-unconfirmed")
              .formatted(answering.size(), members.size()));
    }
    return answering.stream()
        .sorted(Comparator.comparingLong(candidate -> -candidate.standing.appliedIndex()))
        .toList();
  }

  private static List<BackupCandidate> ask(BackupSource calls, List<String> members)
      throws IOException, InterruptedException {
    var answering = new ArrayList<BackupCandidate>();
    var problems = new ArrayList<String>();
    for (String member : members) {
      try {
        answering.add(new BackupCandidate(member, calls.standing(member), calls.isCurrent(member)));
      } catch (IOException e) {
        problems.add(String.valueOf(e.getMessage()));
      }
    }
    if (answering.isEmpty()) {
      throw new IOException("no member provided a snapshot: " + String.join("; ", problems));
    }
    return answering;
  }
}
