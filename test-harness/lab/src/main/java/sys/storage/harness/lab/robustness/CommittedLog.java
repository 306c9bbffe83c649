package sys.storage.harness.lab.robustness;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import sys.storage.harness.testbed.cluster.StepFailed;
import sys.storage.raft.client.Json;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.admin.export.LogAnswer;
import sys.storage.raft.engine.admin.export.LogMark;
import sys.storage.raft.engine.admin.export.LogPage;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.etcd.api.LimitedGrantRequest;

/**
 * A copy of a cluster's committed log from its first entry. The copy grows while the cluster runs,
 * because members drop old entries, and a fork shows only while both branches exist. Not
 * thread-safe.
 */
final class CommittedLog {

  /** One member's log. */
  @FunctionalInterface
  interface Source {

    /**
     * Returns the committed entries that follow an entry, or empty if the member does not answer.
     *
     * @param last empty for the start of the log
     */
    Optional<LogAnswer> after(Optional<LogMark> last);
  }

  private final List<Entry> entries = new ArrayList<>();
  private Optional<String> fork = Optional.empty();

  /**
   * Appends the entries that a member has committed beyond the copy.
   *
   * @return whether the copy is known to hold every write that was acknowledged before this call
   */
  boolean follow(String member, Source source) {
    while (true) {
      Optional<LogAnswer> answer =
          source.after(
              entries.isEmpty() ? Optional.empty() : Optional.of(LogMark.of(entries.getLast())));
      if (answer.equals(Optional.of(LogAnswer.Refusal.OTHER_HISTORY)) && fork.isEmpty()) {
        fork =
            Optional.of(
                "the log of %s lacks entry %d of term %d, which another member has committed"
                    .formatted(member, entries.getLast().index(), entries.getLast().term()));
      }
      if (answer.isEmpty() || !(answer.get() instanceof LogPage page)) {
        return false;
      }
      entries.addAll(page.entries());
      if (page.complete()) {
        return page.confirmed();
      }
    }
  }

  /** Describes the first member whose committed log contradicted the copy. */
  Optional<String> fork() {
    return fork;
  }

  int size() {
    return entries.size();
  }

  /**
   * Writes a line of JSON for each entry. A command has its protobuf request and that type. {@link
   * LogPadding} has neither, because the model would keep a state for each such request.
   */
  void save(Path file) throws IOException {
    try (Writer out = Files.newBufferedWriter(file)) {
      for (Entry entry : entries) {
        ObjectNode line =
            Json.MAPPER.createObjectNode().put("index", entry.index()).put("term", entry.term());
        if (entry.kind() == Entry.Kind.COMMAND) {
          MessageLite request = request(entry);
          if (!request.equals(LogPadding.REQUEST)) {
            line.put("type", request.getClass().getSimpleName())
                .put("request", Base64.getEncoder().encodeToString(request.toByteArray()));
          }
        }
        out.append(line.toString()).append('\n');
      }
    }
  }

  /** Any other command could change the keys without the model's knowledge, so it fails the run. */
  private static MessageLite request(Entry command) {
    if (!EtcdCommand.isOne(command.payload())) {
      throw new StepFailed("entry %d is no request of the etcd API".formatted(command.index()));
    }
    try {
      MessageLite request = EtcdCommand.decode(command.payload());
      // etcd's model knows no limit on leases, and the traffic stays far below it.
      return request instanceof LimitedGrantRequest limited ? limited.getGrant() : request;
    } catch (EtcdFailure e) {
      throw new StepFailed("entry %d is malformed".formatted(command.index()));
    }
  }
}
