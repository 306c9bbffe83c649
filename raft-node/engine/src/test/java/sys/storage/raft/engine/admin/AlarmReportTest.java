package sys.storage.raft.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.raft.client.Member;

class AlarmReportTest {

  /** Each word is a member. Each letter is its hash at one index, and a dot is a missing hash. */
  @ParameterizedTest
  @CsvSource({
    "aa aa aa, ''",
    "ax aa aa, 0",
    "aa aa ax, 2",
    "aa ax, 01",
    "aa ax ay, 012",
    "xa aa aa, ''",
    "x. aa aa, 0",
    "a. .b .b, ''",
    "aa ax a., 01",
    "aa ax aa ax aa, 13"
  })
  void theStateWithLessSupportIsCorrupt(String members, String corrupt) {
    var reports = new ArrayList<AlarmReport>();
    for (String letters : members.split(" ", -1)) {
      var hashes = new HashMap<Long, String>();
      for (int index = 0; index < letters.length(); index++) {
        hashes.put((long) index, letters.substring(index, index + 1));
      }
      hashes.values().removeIf("."::equals);
      var id = new UUID(0, 1);
      reports.add(
          new AlarmReport(
              id, new Member("" + reports.size(), id), Optional.empty(), Optional.empty(), hashes));
    }

    assertThat(
            AlarmReport.judge(reports).stream()
                .map(alarm -> alarm.member().name())
                .collect(Collectors.joining()))
        .isEqualTo(corrupt);
  }
}
