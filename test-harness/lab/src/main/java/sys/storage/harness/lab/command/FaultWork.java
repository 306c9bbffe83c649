package sys.storage.harness.lab.command;

import java.time.Duration;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.fault.FaultFailed;
import sys.storage.harness.testbed.fault.FaultJournal;
import sys.storage.harness.testbed.fault.Network;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.laboratory.LaboratoryException;
import sys.storage.harness.testbed.terminal.Ink;
import sys.storage.harness.testbed.terminal.Terminal;

/** What all fault injection commands share: cluster access, the fault journal, and healing. */
final class FaultWork {

  private final FaultOptions options;
  private final Terminal terminal = Terminal.standardOutput();

  FaultWork(FaultOptions options) {
    this.options = options;
  }

  /** A command's action on the cluster. Returns a description of the result. */
  @FunctionalInterface
  interface Fault {
    String make(Tools tools);
  }

  /** The objects that an action can use. */
  record Tools(Laboratory laboratory, Members members, Network network, FaultJournal journal) {}

  /** Injects a fault that lasts until it is healed or expires. Ctrl-C during this call heals it. */
  int make(String text, Fault fault) {
    return with(tools -> {
      try (Interruption _ = Interruption.during(terminal, () -> heal(tools))) {
        String effect;
        try {
          effect = fault.make(tools);
        } catch (FaultFailed e) {
          heal(tools);
          throw e;
        }
        tools.journal().begun(text);
        if (options.hold) {
          terminal.line(effect + "; press Ctrl-C to remove the fault");
          hold();
          heal(tools);
          return "healed after %d s".formatted(options.ttl.toSeconds());
        }
        return "%s; bin/lab heal removes the fault, or it expires in %d s"
            .formatted(effect, options.ttl.toSeconds());
      }
    });
  }

  private static void heal(Tools tools) {
    tools.network().endAll();
    tools.journal().allEnded();
  }

  private void hold() {
    try {
      Thread.sleep(options.ttl);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Runs an action, without any healing afterwards. */
  int with(Fault work) {
    try (Laboratory laboratory = options.place.laboratory()) {
      if (!laboratory.reachable()) {
        throw new LaboratoryException(
            "nothing is running in %s: start it with bin/lab up"
                .formatted(laboratory.home().directory()));
      }
      var cluster = new Cluster(laboratory.kubernetes(), options.namespace.value(), options.name);
      if (cluster.resource().isEmpty()) {
        throw new LaboratoryException(
            ("there is no RaftCluster %s in namespace %s: select another with --name and"
                    + " --namespace")
                .formatted(options.name, options.namespace.value()));
      }
      try (var members =
          new Members(cluster, laboratory.reach(), laboratory.processes(), Members.PATIENT)) {
        var tools =
            new Tools(
                laboratory,
                members,
                new Network(members),
                new FaultJournal(options.journal(laboratory)));
        terminal.line(terminal.paint(Ink.GOOD, work.make(tools)));
        return 0;
      } catch (FaultFailed e) {
        throw new LaboratoryException(e.reason() + nextStep(e), e);
      }
    }
  }

  private String nextStep(FaultFailed e) {
    return e.reason().contains("RAFT_FAULT_INJECTION")
        ? ". For example: kubectl patch raftcluster %s -n %s --type=merge -p"
                .formatted(options.name, options.namespace.value())
            + " '{\"spec\":{\"env\":[{\"name\":\"RAFT_FAULT_INJECTION\",\"value\":\"true\"}]}}'"
        : "";
  }

  /** Checks that a duration is within the limit that members accept. */
  static Duration atMost(Duration duration, Duration limit) {
    if (duration.compareTo(limit) > 0) {
      throw new LaboratoryException(
          "%d ms is outside 1..%d".formatted(duration.toMillis(), limit.toMillis()));
    }
    return duration;
  }
}
