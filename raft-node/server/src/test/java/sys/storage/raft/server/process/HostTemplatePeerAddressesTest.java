package sys.storage.raft.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.storage.directory.PeerHosts;

class HostTemplatePeerAddressesTest {

  @ParameterizedTest
  @CsvSource({
    "{name}.peers, ws://7.peers:2",
    "127.0.0.{name}, ws://127.0.0.7:2",
    "'6=a,7=fd70::1', ws://[fd70::1]:2",
    "'6=a, 7=b', ws://b:2",
    "'6=a,kv{name}', ws://kv7:2",
    "fd00::{name}, ws://[fd00::7]:2",
    "[fd00::{name}], ws://[fd00::7]:2"
  })
  void everyAcceptedTemplateGivesAValidAddress(String template, String address) {
    var member = new MemberId("7", new UUID(1, 2));

    assertThat(new HostTemplatePeerAddresses(PeerHosts.parse(template), 1, 2, 3, 4).peer(member))
        .hasToString(address);
  }
}
