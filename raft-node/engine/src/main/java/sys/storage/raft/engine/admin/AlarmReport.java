package sys.storage.raft.engine.admin;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.client.Member;

/**
 * One member's evidence for alarms: the response to {@code GET /admin/alarm-report}.
 *
 * @param full why the member accepts no new data
 * @param corruption what the member itself knows to be wrong with its data
 * @param hashes the member's recent state hashes, by log index
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record AlarmReport(
    UUID clusterId,
    Member member,
    Optional<String> full,
    Optional<String> corruption,
    Map<Long, String> hashes) {

  /** Derives the alarms of the members that have reported. */
  static List<Alarm> judge(List<AlarmReport> reports) {
    var alarms = new ArrayList<Alarm>();
    for (AlarmReport report : reports) {
      if (report.corruption.isPresent() || report.hasDiverged(reports)) {
        alarms.add(new Alarm(report.member.id(), Alarm.Type.CORRUPT));
      }
      if (report.full.isPresent()) {
        alarms.add(new Alarm(report.member.id(), Alarm.Type.NOSPACE));
      }
    }
    return List.copyOf(alarms);
  }

  /** Of two different states, the one with less support has diverged. In a tie, either may have. */
  boolean hasDiverged(List<AlarmReport> all) {
    return all.stream().anyMatch(other -> differsFrom(other) && support(all) <= other.support(all));
  }

  /** Whether the two members have a hash of the same index. */
  boolean isComparableWith(AlarmReport other) {
    return !Collections.disjoint(hashes.keySet(), other.hashes.keySet());
  }

  private long support(List<AlarmReport> all) {
    return all.stream().filter(other -> !differsFrom(other)).count();
  }

  /** Only the newest common index counts, because a snapshot may have ended an older difference. */
  private boolean differsFrom(AlarmReport other) {
    return hashes.keySet().stream()
        .filter(other.hashes::containsKey)
        .max(Comparator.naturalOrder())
        .filter(index -> !Objects.equals(hashes.get(index), other.hashes.get(index)))
        .isPresent();
  }
}
