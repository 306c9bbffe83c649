package sys.storage.raft.server.admin.adminapi;

import com.google.protobuf.MessageLite;
import java.time.Duration;
import sys.storage.raft.client.Problem;
import sys.storage.raft.engine.admin.AdminErrorMapper;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.member.CommandResult;
import sys.storage.raft.engine.member.RetryableRefusal;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.CommandWithCaller;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdCommand.Kind;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.store.Store;

/** Executes the commands of admin calls, with all permissions. Each method blocks. */
record ClusterCommands(Store store) {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  void requireCurrent() throws InterruptedException {
    if (!store.isCurrent()) {
      throw ProblemException.noLeader("no majority has confirmed the leader: repeat the call");
    }
  }

  void execute(Kind kind, MessageLite request) {
    byte[] command = CommandWithCaller.encode(Caller.CLUSTER, EtcdCommand.encode(kind, request));
    switch (AdminErrorMapper.await(store.execute(command, Store.WhenBehind.FAIL), TIMEOUT)) {
      case CommandResult.Executed executed -> {
        try {
          var _ = EtcdCommand.responseAt(executed.reply());
        } catch (EtcdFailure refused) {
          throw notYet(refused.getMessage() + ": repeat the call");
        }
      }
      case CommandResult.Unknown(String why) -> throw ProblemException.outcomeUnknown(why);
      case RetryableRefusal refusal -> throw notYet(refusal.text());
    }
  }

  static ProblemException notYet(String detail) {
    return ProblemException.conflict(Problem.NOT_YET, detail);
  }
}
