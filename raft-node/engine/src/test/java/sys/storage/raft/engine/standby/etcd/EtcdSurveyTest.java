package sys.storage.raft.engine.standby.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.raft.engine.state.standby.lineage.EtcdFindings;

class EtcdSurveyTest {
  /** Member 1 advertises the URL, and the member {@code answering} answers there. */
  @ParameterizedTest
  @CsvSource({
    "http://a:2379, 1, true",
    "http://a:2379, 2, false",
    "http://shared:2379, 1, false",
    "http://localhost:2379, 1, false",
    "http://0.0.0.0:2379, 1, false"
  })
  void onlyAMembersOwnUrlCanProveItsEnd(String url, long answering, boolean proves) {
    var member = new EtcdClient.Member(1, List.of(url));
    var status =
        new EtcdClient.MemberStatus(
            answering,
            EtcdRelease.UNKNOWN,
            EtcdRelease.UNKNOWN,
            OptionalLong.empty(),
            false,
            false);
    var survey =
        new EtcdSurvey(
            List.of("http://etcd:2379"),
            List.of(member, new EtcdClient.Member(2, List.of("http://shared:2379"))),
            Map.of(url, status));

    assertThat(survey.addressOf(member, EtcdFindings.NONE.addresses()).isPresent())
        .isEqualTo(proves);
  }
}
