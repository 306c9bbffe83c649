package sys.storage.raft.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** A subcommand that the pattern misses would work in tests, but not on the command line. */
class SubcommandLoadingTest {

  private final Predicate<String> loads = Main.NEEDS_SUBCOMMANDS.asMatchPredicate();

  @Test
  void eachSubcommandAndTheHelpLoadTheSubcommands() {
    assertThat(Main.commandLine("etcd").getSubcommands().keySet()).isNotEmpty().allMatch(loads);
    assertThat(List.of("--help", "-h", "-Vh", "@arguments")).allMatch(loads);
  }

  @Test
  void theFlagsOfAMemberDoNot() {
    assertThat(List.of("--single", "--history-revisions=5", "--etcd-port", "2379"))
        .noneMatch(loads);
  }
}
