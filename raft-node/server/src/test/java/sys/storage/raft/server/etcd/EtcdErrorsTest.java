package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.CaseFormat;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import sys.storage.raft.engine.member.RetryableRefusal;
import sys.storage.raft.engine.state.command.EtcdErrorText;
import sys.storage.raft.engine.state.command.EtcdFailure;

/** Holds every error of the etcd API against the table of etcd's Go client. */
class EtcdErrorsTest {

  private static final Path ROOT = Path.of(System.getProperty("project.root"));
  private static final String PREFIX = "etcdserver: ";
  private static final String LITERAL = "\"(etcdserver: [^\"]+)\"";

  /** The beginnings of the errors for which etcd's clients know no counterpart. */
  private static final List<String> OUR_OWN =
      List.of(
          "%s %s has been rounded",
          "a password has 72 bytes",
          "a temporary file is unreadable",
          "a write returns 16 MiB",
          "all users and roles together",
          "another store answers",
          "etcd has issued this token",
          "hashedPassword must be",
          "members change through joint consensus",
          "no snapshot, because",
          "not the primary",
          "the answer is larger than",
          "the keys of this lease exceed",
          "the member has been permanently removed",
          "the member is too busy for a login",
          "the quota or user cannot be set",
          "the request cannot be read",
          "this member has not reached revision",
          "this member is still starting",
          "this member requires authentication",
          "this node belongs to no cluster");

  private static final Map<String, Status.Code> known = new HashMap<>();

  @BeforeAll
  static void readTheTable() throws IOException {
    for (String line : Files.readAllLines(ROOT.resolve("test-harness/clients/etcd-errors.txt"))) {
      if (!line.startsWith("#")) {
        String[] parts = line.split(" ", 2);
        String code = CaseFormat.UPPER_CAMEL.to(CaseFormat.UPPER_UNDERSCORE, parts[0]);
        known.put(parts[1], Status.Code.valueOf(code.replace("CANCELED", "CANCELLED")));
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void aRefusedCommandHasEtcdsCodeAndText(EtcdFailure.Reason reason) {
    assertAsInEtcd(EtcdErrors.of(new EtcdFailure(reason)).getStatus());
  }

  @ParameterizedTest
  @EnumSource
  void aTemporaryRefusalHasEtcdsCodeAndText(RetryableRefusal.Why why) {
    assertAsInEtcd(EtcdErrors.of(new RetryableRefusal(why, "an explanation")).getStatus());
  }

  @Test
  void everyTextInTheSourcesIsEtcdsOrListedAsOurOwn() throws IOException {
    assertThat(inSources(LITERAL))
        .hasSizeGreaterThan(50)
        .map(found -> EtcdErrorText.of(found.group(1)).message())
        .allMatch(message -> known.containsKey(message) || isOurOwn(message));
  }

  @Test
  void everyStatusInTheSourcesHasEtcdsCode() throws IOException {
    assertThat(inSources("(?:Status\\.(\\w+)\\s*\\.withDescription|notHere)\\(\\s*" + LITERAL))
        .hasSizeGreaterThan(10)
        .allSatisfy(found -> {
          String code = found.group(1) == null ? "UNAVAILABLE" : found.group(1);
          assertAsInEtcd(Status.Code.valueOf(code).toStatus().withDescription(found.group(2)));
        });
  }

  @Test
  void noErrorOfOurOwnExtendsOrShortensOneOfEtcds() {
    for (String own : OUR_OWN) {
      assertThat(known.keySet())
          .noneMatch(text -> text.startsWith(PREFIX + own) || (PREFIX + own).startsWith(text));
    }
  }

  private static void assertAsInEtcd(Status status) {
    String message = EtcdErrorText.of(String.valueOf(status.getDescription())).message();
    if (!isOurOwn(message)) {
      assertThat(known.get(message)).as(message).isEqualTo(status.getCode());
    }
  }

  private static boolean isOurOwn(String message) {
    return OUR_OWN.stream().anyMatch(own -> message.startsWith(PREFIX + own));
  }

  private static List<MatchResult> inSources(String regex) throws IOException {
    Pattern pattern = Pattern.compile(regex);
    var found = new ArrayList<MatchResult>();
    for (String module : List.of("raft-node/engine", "raft-node/server")) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(module + "/src/main/java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          pattern.matcher(Files.readString(file)).results().forEach(found::add);
        }
      }
    }
    return found;
  }
}
