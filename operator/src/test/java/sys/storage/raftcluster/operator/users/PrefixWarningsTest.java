package sys.storage.raftcluster.operator.users;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.raftcluster.api.PasswordSecret;
import sys.storage.raftcluster.api.PrefixSpec;
import sys.storage.raftcluster.api.QuotaSpec;
import sys.storage.raftcluster.api.RaftUser;
import sys.storage.raftcluster.api.RaftUserSpec;

class PrefixWarningsTest {

  /** Takes prefixes such as {@code a/ b/=READ}. */
  private static RaftUser user(String name, String prefixes) {
    var user = new RaftUser();
    user.getMetadata().setName(name);
    List<PrefixSpec> specs =
        Stream.of(prefixes.split(" "))
            .map(it -> (it + "=READ_WRITE").split("=", -1))
            .map(it -> new PrefixSpec(it[0], PrefixSpec.Access.valueOf(it[1]), new QuotaSpec()))
            .toList();
    user.setSpec(
        new RaftUserSpec(
            "demo", "", RaftUserSpec.Login.PASSWORD, PasswordSecret.NONE, specs, Map.of()));
    return user;
  }

  private static List<String> warnings(String own, String others) {
    RaftUser user = user("one", own);
    return PrefixWarnings.of(user, () -> Stream.of(user, user("ten", others)));
  }

  @ParameterizedTest
  @CsvSource({
    "/tenant-1, /tenant-10, of the RaftUser ten",
    "orders=READ, x/ orders-test/, of the RaftUser ten",
    "app/ app/config/=READ, x/, can also write 'app/config/'",
    "app/=READ app/secrets/=WRITE, x/, can also read 'app/secrets/'",
    "star/*, x/, matches only a star",
    "/bin\\xff/, x/, matches only a backslash"
  })
  void aSurprisingPrefixGetsOneWarning(String own, String others, String text) {
    assertThat(warnings(own, others)).singleElement().asString().contains(text);
  }

  @ParameterizedTest
  @CsvSource({
    "/tenant-1/, /tenant-10/",
    "/tenant-10, /tenant-1",
    "/registry, /registry/pods/",
    "app:, app:1",
    "shared, shared",
    "a ab, x/",
    "app/=READ app/out/, x/"
  })
  void anOrdinaryPrefixGetsNone(String own, String others) {
    assertThat(warnings(own, others)).isEmpty();
  }
}
