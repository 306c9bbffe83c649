package sys.storage.harness.lab.soak;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import sys.storage.harness.kubernetes.machine.ProcessEnd;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.fault.FaultFailed;
import sys.storage.harness.testbed.fault.Network;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.admin.AdminClient;
import sys.storage.raft.client.admin.FaultRule;

/** Faults of the members' processes. */
final class ProcessFaults {

  private static final Duration EFFECT_LIMIT = Duration.ofSeconds(5);
  private static final Duration RETURN_LIMIT = Duration.ofSeconds(60);
  private static final String TOKEN = "failed-fsync";
  private static final int LOOKS = 5;

  private final Laboratory laboratory;
  private final Members members;
  private final Network network;

  ProcessFaults(Laboratory laboratory, Members members) {
    this.laboratory = laboratory;
    this.members = members;
    this.network = new Network(members);
  }

  /** Sends SIGKILL to all victims at once, and returns when they have exited. */
  ActiveFault kill(List<MemberView> victims) {
    List<ProcessHandle> processes = victims.stream().map(this::process).toList();
    processes.forEach(ProcessHandle::destroyForcibly);
    requireDead(processes);
    List<String> names = Victims.names(victims);
    return new ActiveFault(String.join(",", names), () -> awaitReturn(names));
  }

  /** Sends SIGSTOP, and returns once the member no longer responds. */
  ActiveFault pause(MemberView victim) {
    ProcessHandle process = process(victim);
    AdminClient admin =
        members
            .admin(victim.pod())
            .orElseThrow(() -> new FaultFailed(victim.name() + " has no address"));
    signal(process, "STOP");
    if (!fallsSilent(admin)) {
      signal(process, "CONT");
      throw new FaultFailed(victim.name() + " answers although its process was stopped");
    }
    return new ActiveFault(
        victim.name(),
        () -> {
          signal(process, "CONT");
          awaitReturn(List.of(victim.name()));
        });
  }

  /** Checks several times, because threads stop one by one and an early request may succeed. */
  private static boolean fallsSilent(AdminClient admin) {
    for (int look = 0; look < LOOKS; look++) {
      if (!(admin.status(false) instanceof Answer.Ok<?>)) {
        return true;
      }
    }
    return false;
  }

  /** Makes the member's next fsync fail, and returns once the member has exited as a result. */
  ActiveFault failFsync(MemberView victim) {
    ProcessHandle process = process(victim);
    network.inject(victim.name(), TOKEN, List.of(FaultRule.failFsync()), EFFECT_LIMIT);
    requireDead(List.of(process));
    return new ActiveFault(victim.name(), () -> awaitReturn(List.of(victim.name())));
  }

  private ProcessHandle process(MemberView victim) {
    Pod pod = victim.pod();
    return laboratory
        .processes()
        .of(pod)
        .filter(process -> !ProcessEnd.hasCome(process))
        .orElseThrow(() -> new FaultFailed(victim.name() + " is not a process on this machine"));
  }

  private static void requireDead(List<ProcessHandle> processes) {
    try {
      for (ProcessHandle process : processes) {
        if (!ProcessEnd.await(process, EFFECT_LIMIT)) {
          throw new FaultFailed(
              "process %d is still running after %d s"
                  .formatted(process.pid(), EFFECT_LIMIT.toSeconds()));
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new FaultFailed("interrupted");
    }
  }

  /** Waits until the named members respond again, ignoring those whose pods no longer exist. */
  void awaitReturn(List<String> names) {
    Await.until(
        "%s back".formatted(names),
        RETURN_LIMIT,
        () ->
            members.observe().stream()
                .filter(member -> names.contains(member.name()))
                .allMatch(member -> member.term() >= 0),
        () -> members.observe().stream().map(MemberView::describe).toList().toString());
  }

  private static void signal(ProcessHandle process, String signal) {
    try {
      Signals.send(process.pid(), signal);
    } catch (IOException e) {
      throw new FaultFailed("cannot send SIG%s: %s".formatted(signal, e.getMessage()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new FaultFailed("interrupted");
    }
  }
}
