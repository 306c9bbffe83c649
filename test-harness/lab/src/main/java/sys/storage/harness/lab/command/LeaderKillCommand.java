package sys.storage.harness.lab.command;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import sys.storage.harness.patience.Patience;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.fault.FaultFailed;
import sys.storage.harness.testbed.laboratory.LaboratoryException;

/** Kills the leader. */
@Command(
    name = "leader-kill",
    mixinStandardHelpOptions = true,
    description =
        "Kills the leader's process without warning. On a real cluster, deletes its pod with no"
            + " grace period. Returns once another member is the leader in a later term.")
final class LeaderKillCommand implements Callable<Integer> {

  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final long LOOK_AGAIN_MILLIS = 20;

  @Mixin private FaultOptions options = new FaultOptions();

  @Override
  public Integer call() {
    return new FaultWork(options).with(LeaderKillCommand::kill);
  }

  private static String kill(FaultWork.Tools tools) {
    MemberView leader =
        tools
            .members()
            .leader()
            .orElseThrow(() -> new LaboratoryException("the cluster has no leader to kill"));
    long startNanos = System.nanoTime();
    tools.laboratory().kill(leader.pod());
    tools.journal().begun("kill -9 of the leader " + leader.name());
    Patience patience = Patience.of(LIMIT);
    while (!patience.isExhausted()) {
      Optional<MemberView> next =
          tools.members().leader().filter(now -> now.term() > leader.term());
      if (next.isPresent()) {
        tools.journal().allEnded();
        return "killed %s, leader of term %d; %s became leader in term %d after %d ms"
            .formatted(
                leader.name(),
                leader.term(),
                next.get().name(),
                next.get().term(),
                Duration.ofNanos(System.nanoTime() - startNanos).toMillis());
      }
      pause();
    }
    throw new FaultFailed(
        "killed %s, but no leader of a term later than %d was elected within %s"
            .formatted(leader.name(), leader.term(), patience));
  }

  private static void pause() {
    try {
      Thread.sleep(LOOK_AGAIN_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new FaultFailed("interrupted");
    }
  }
}
