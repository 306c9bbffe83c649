package sys.storage.raft.tools.command;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.tools.move.CheckSteps;
import sys.storage.raft.tools.move.CompareSteps;
import sys.storage.raft.tools.move.ConfirmSteps;
import sys.storage.raft.tools.move.FollowSteps;
import sys.storage.raft.tools.move.Members;
import sys.storage.raft.tools.move.StatusReport;
import sys.storage.raft.tools.move.SwitchSteps;
import sys.storage.raft.tools.move.UndoSteps;
import sys.storage.raft.tools.voters.Steps;

/** The command {@code raft-node etcd}, with a subcommand for each step of a move. */
@Command(
    name = "etcd",
    mixinStandardHelpOptions = true,
    description = {
      "Moves a running etcd into a cluster, and compares the two stores.",
      "Name one or more running members. Each command may be interrupted and repeated."
    },
    footer = {
      "",
      "Example:",
      "  raft-node voters --create kv1 kv2 kv3",
      "  raft-node etcd follow --endpoints=http://etcd1:2379 kv1 kv2 kv3",
      "  raft-node etcd check kv1 kv2 kv3",
      "  raft-node etcd compare kv1 kv2 kv3",
      "  raft-node etcd switch kv1 kv2 kv3",
      "",
      "With the operator, edit the RaftCluster's replicaOf to follow, switch and undo."
    },
    subcommands = {
      EtcdMoveCommand.Follow.class,
      EtcdMoveCommand.Status.class,
      EtcdMoveCommand.Check.class,
      EtcdMoveCommand.Compare.class,
      EtcdMoveCommand.Switch.class,
      EtcdMoveCommand.Confirm.class,
      EtcdMoveCommand.Undo.class
    })
public final class EtcdMoveCommand implements Runnable {
  /**
   * The exit code of a negative verdict. A JVM that fails exits with 1 or 3, which must not be
   * taken for one.
   */
  private static final int NEGATIVE = 4;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(),
        "name a command: follow, status, check, compare, switch, confirm or undo");
  }

  /** Holds what the subcommands share. */
  @Command(
      mixinStandardHelpOptions = true,
      sortOptions = false,
      exitCodeListHeading = "%nExit codes:%n")
  abstract static class Subcommand implements Callable<Integer> {
    @Mixin private AdminConnection connection = new AdminConnection();
    @Spec private CommandSpec spec = CommandSpec.create();

    interface Task {
      void run(Members members, Consumer<String> out, Steps.Timeout timeout)
          throws Steps.Failure, InterruptedException;
    }

    /**
     * @param failure the words before the reason of a failure
     * @param afterSignal what the user must know after Ctrl-C
     */
    int run(String failure, String afterSignal, Task task) throws InterruptedException {
      var notice =
          new Thread(() -> spec.commandLine().getErr().println("interrupted: " + afterSignal));
      Runtime.getRuntime().addShutdownHook(notice);
      try {
        return connection.run(
            failure,
            (apis, out, timeout) -> task.run(new Members(connection.names(), apis), out, timeout));
      } finally {
        try {
          Runtime.getRuntime().removeShutdownHook(notice);
        } catch (IllegalStateException ignored) {
          // The signal has already arrived.
        }
      }
    }

    /** Shortens the default, which suits a change, for a command that only reads. */
    static Steps.Timeout byDefault(Duration length, Steps.Timeout timeout) {
      return timeout.sinceProgress() ? new Steps.Timeout(length, true) : timeout;
    }
  }

  @Command(
      name = "follow",
      description = {
        "Makes an empty cluster copy a running etcd, with the same revisions.",
        "Run it again to change the endpoints or credentials."
      },
      exitCodeList = {
        "0:the cluster has loaded etcd's data, and follows",
        "1:the cluster does not follow yet",
        "2:invalid arguments"
      })
  static final class Follow extends Subcommand {
    @Mixin private EtcdAccessOptions etcd = new EtcdAccessOptions();

    @Override
    public Integer call() throws InterruptedException {
      PrimaryAccess access = etcd.access();
      return run(
          "follow",
          "a copy that has begun goes on. Run this command again to wait for it",
          (members, out, timeout) ->
              Steps.repeat(
                  "the copy",
                  new FollowSteps(members, access, out, System::nanoTime),
                  timeout,
                  out));
    }
  }

  @Command(
      name = "status",
      description = {
        "Shows the delay of the copy, and the step of a switch.",
        "Without --timeout, it waits 10s for a leader."
      },
      exitCodeList = {
        "0:the status was printed",
        "1:the status could not be read",
        "2:invalid arguments"
      })
  static final class Status extends Subcommand {
    @Override
    public Integer call() throws InterruptedException {
      return run(
          "status",
          "nothing was changed",
          (members, out, timeout) ->
              Steps.repeat(
                  "the search for a leader",
                  new StatusReport(members, out),
                  byDefault(Duration.ofSeconds(10), timeout),
                  out));
    }
  }

  @Command(
      name = "check",
      description = {
        "Checks whether a switch is safe, and changes nothing.",
        "It judges the release, the alarms, the quota and the URLs of each member of the followed etcd, and says which clients cannot go on. Without --timeout, it waits 1m for etcd and a leader."
      },
      exitCodeList = {
        "0:the switch can begin",
        "1:could not check",
        "2:invalid arguments",
        "4:the switch would be refused"
      })
  static final class Check extends Subcommand {
    private boolean passed;

    @Override
    public Integer call() throws InterruptedException {
      int code =
          run(
              "could not check",
              "nothing was changed",
              (members, out, timeout) -> {
                var steps = new CheckSteps(members, out, System::nanoTime);
                Steps.repeat("the check", steps, byDefault(Duration.ofMinutes(1), timeout), out);
                passed = steps.passed();
              });
      return code == 0 && !passed ? NEGATIVE : code;
    }
  }

  @Command(
      name = "compare",
      description = {
        "Compares keys, values, revisions, leases, users and roles with an etcd.",
        "The default is the etcd that the cluster follows, which may take writes. For another etcd, such as one restored from an export, pass --endpoints, and stop the writers of both stores.",
        "Password hashes are not compared. Without --timeout, it waits 1m for a leader."
      },
      exitCodeList = {"0:equal", "1:could not compare", "2:invalid arguments", "4:different"})
  static final class Compare extends Subcommand {

    @Mixin private EtcdAccessOptions etcd = new EtcdAccessOptions();
    private boolean equal;

    @Override
    public Integer call() throws InterruptedException {
      Optional<PrimaryAccess> access = etcd.ifGiven();
      int code =
          run(
              "could not compare",
              "the comparison has no outcome, and ends by itself",
              (members, out, timeout) -> {
                var steps = new CompareSteps(members, access, out);
                Steps.repeat(
                    "the comparison", steps, byDefault(Duration.ofMinutes(1), timeout), out);
                equal = steps.foundEqual();
              });
      return code == 0 && !equal ? NEGATIVE : code;
    }
  }

  @Command(
      name = "switch",
      description = {
        "Checks etcd, stops its writes, and lets the cluster take over.",
        "When the command prints \"stop etcd now\", kill all members of etcd at once, and give its address to the cluster. The members accept writes once each member of etcd refuses connections, or you confirm the shutdown."
      },
      exitCodeList = {
        "0:the members accept writes",
        "1:the switch is not complete: run it again, or undo it",
        "2:invalid arguments"
      })
  static final class Switch extends Subcommand {
    private static final String GOES_ON =
        "a switch that has begun goes on, and etcd may refuse writes. Run this command again, or raft-node etcd undo";

    @Option(
        names = "--force",
        description =
            "Take over although etcd still answers, or although it is lost. A lost etcd may have writes that the cluster lacks.")
    private boolean force;

    @Option(
        names = "--accept-risk",
        description = "Switch despite the risks that raft-node etcd check reports.")
    private boolean acceptRisk;

    @Override
    public Integer call() throws InterruptedException {
      return run(
          "switch",
          GOES_ON,
          (members, out, timeout) -> {
            var steps = new SwitchSteps(members, force, acceptRisk, out, System::nanoTime);
            try {
              Steps.repeat("the switch", steps, timeout, out);
            } finally {
              if (steps.isInProgress()) {
                out.accept("warning: " + GOES_ON);
              }
            }
          });
    }
  }

  @Command(
      name = "confirm",
      description = {
        "Confirms what the members cannot prove, such as the end of a silent etcd.",
        "raft-node etcd status shows the question and its code."
      },
      exitCodeList = {
        "0:the cluster has acted on the confirmation",
        "1:the confirmation has no effect yet, or was rejected",
        "2:invalid arguments"
      })
  static final class Confirm extends Subcommand {
    @Option(
        names = "--code",
        required = true,
        paramLabel = "CODE",
        description = "The code of the question, such as shutdown-3fa2c1.")
    private String code = "";

    @Override
    public Integer call() throws InterruptedException {
      return run(
          "confirm",
          "the confirmation may have arrived. See raft-node etcd status",
          (members, out, timeout) ->
              Steps.repeat(
                  "the confirmation",
                  new ConfirmSteps(members, code.strip(), out, System::nanoTime),
                  timeout,
                  out));
    }
  }

  @Command(
      name = "undo",
      description = {
        "Cancels a switch, and gives etcd its writes back.",
        "This is possible until the members accept writes."
      },
      exitCodeList = {
        "0:etcd accepts writes",
        "1:etcd does not accept writes yet, or it is too late",
        "2:invalid arguments"
      })
  static final class Undo extends Subcommand {
    @Override
    public Integer call() throws InterruptedException {
      return run(
          "undo",
          "etcd may still refuse writes. Run this command again",
          (members, out, timeout) ->
              Steps.repeat(
                  "the undo", new UndoSteps(members, out, System::nanoTime), timeout, out));
    }
  }
}
