package sys.storage.raft.tools.voters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.harness.fixtures.NodeStatusBuilder;
import sys.storage.raft.client.ConfigurationView;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.configuration.MemberId;

/** Which survivor a recovery takes, and when it is refused. */
class SurveyTest {

  private static final UUID ID = new UUID(1, 1);

  private final Survey survey = new Survey(new TreeMap<>(), new TreeMap<>());

  private static List<Member> members(String letters) {
    return letters
        .chars()
        .mapToObj(letter -> Member.of(new MemberId(Character.toString(letter), ID)))
        .toList();
  }

  private void answers(
      String names, String state, String voters, String outgoing, long term, long index) {
    var configuration =
        new ConfigurationView(1, true, members(voters), members(outgoing), List.of(), List.of());
    for (Member member : members(names)) {
      survey
          .statuses()
          .put(
              member.name(),
              new NodeStatusBuilder(member, state, "pre-candidate")
                  .cluster(Optional.of(ID), configuration)
                  .term(term, Optional.empty())
                  .indexes(0, 0, index)
                  .build());
    }
  }

  @ParameterizedTest
  @CsvSource({"2, 9, 3, 5", "3, 4, 3, 5"})
  void theTermCountsBeforeTheIndex(long worseTerm, long worseIndex, long term, long index) {
    answers("a", NodeStatus.ACTIVE, "abcde", "", worseTerm, worseIndex);
    answers("b", NodeStatus.ACTIVE, "abcde", "", term, index);
    assertThatThrownBy(() -> survey.survivor("a")).hasMessageContaining("--from=b");
  }

  @ParameterizedTest
  @CsvSource({
    "ab, active, abcd, ''",
    "ab, active, abc, cde",
    "bx, active, abc, ''",
    "abc, copy, abc, ''"
  })
  void anyOfTheBestVotersIsTakenIfNoMajorityRuns(
      String names, String state, String voters, String outgoing) throws Exception {
    answers(names, state, voters, outgoing, 1, 1);
    assertThat(survey.survivor("b").member().name()).isEqualTo("b");
  }

  @ParameterizedTest
  @CsvSource({
    "ab, active, a majority of the voters answers",
    "x, active, raft-node restore",
    "a, removed, raft-node restore"
  })
  void aMajorityOrTheLackOfAVoterIsRefused(String names, String state, String message) {
    answers(names, state, "abc", "", 1, 1);
    assertThatThrownBy(survey::bestSurvivor).hasMessageContaining(message);
  }
}
