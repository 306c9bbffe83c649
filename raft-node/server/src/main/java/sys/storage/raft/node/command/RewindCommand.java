package sys.storage.raft.node.command;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.LocateResponse;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.node.etcdlink.StoreCalls;
import sys.storage.raft.node.inspection.Archive;
import sys.storage.raft.node.inspection.Moment;
import sys.storage.raft.node.inspection.PastKeys;
import sys.storage.raft.node.past.Difference;
import sys.storage.raft.node.past.LiveHistory;
import sys.storage.raft.node.past.RewindPlan;
import sys.storage.raft.node.state.command.KeyText;

/** The command {@code raft-node rewind}. */
@Command(
    name = "rewind",
    description = {
      "Makes the keys of a prefix as they were, in the running cluster. It prints the difference, and writes only with --apply.",
      "A rewind is a series of ordinary transactions. You can interrupt it, repeat it and undo it."
    },
    exitCodeList = {
      "0:the difference was printed, or written",
      "1:the past is no longer there, or the cluster failed",
      "2:invalid arguments",
      "3:some keys were left alone, because clients changed them meanwhile"
    })
final class RewindCommand extends InspectionCommand {
  private static final int CONFLICTS = 3;

  private final Archive.Flags archiveFlags;

  @Parameters(paramLabel = "PREFIX", description = "The beginning of the keys.")
  private String prefix = "";

  @Option(
      names = "--time",
      paramLabel = "TIME",
      description = "The moment to return to, " + MomentOptions.EXAMPLES + ".")
  private Optional<String> time = Optional.empty();

  @Option(
      names = "--revision",
      paramLabel = "NUMBER",
      description = "The revision to return to, as etcdctl numbers it.")
  private Optional<Long> revision = Optional.empty();

  @Option(
      names = "--overwrite",
      description =
          "Also set back the keys that were written since, and delete newer keys. Without this flag, only deleted keys return.")
  private boolean overwrite;

  @Option(names = "--apply", description = "Write the difference.")
  private boolean apply;

  @Option(
      names = "--all",
      description =
          "List every key, and not only the first "
              + DifferencePrinter.SHOWN_OF_EACH_KIND
              + " of each kind.")
  private boolean all;

  @Mixin private MomentOptions moments = new MomentOptions();

  RewindCommand(Archive.Flags archiveFlags) {
    this.archiveFlags = archiveFlags;
  }

  @Override
  int run(PrimaryAccess members, Listing listing) throws IOException, InterruptedException {
    Moment moment =
        moments
            .of(time, revision)
            .orElseThrow(
                () -> new IllegalArgumentException("name the moment with --time or --revision"));
    ByteString keys = KeyText.parse(prefix);
    if (keys.isEmpty()) {
      // An unset variable of a script must not rewind the whole store.
      throw new IllegalArgumentException("the prefix is empty: name one, such as /app/");
    }
    var printer = new DifferencePrinter(listing, json, all);
    try (var store = new StoreCalls(members);
        var plan = new RewindPlan()) {
      var history = new LiveHistory(store, moments.times());
      long present;
      long target;
      try (PastKeys past = load(history, moment, listing)) {
        target = past.revision();
        // Loading an archive can take longer than the history lasts.
        present = newestRevision(store, keys);
        listing.note(
            "Comparing %s with revision %d%s."
                .formatted(
                    KeyText.of(keys),
                    target,
                    time.isPresent() ? ", as of " + moment.describe(moments.times()) : ""));
        listing.working("Comparing the keys");
        plan.compare(keys, past, history.at(present), overwrite, printer);
      }
      printer.summarize(target, present);
      if (plan.size() == 0 || !apply) {
        listing.note(
            plan.size() == 0
                ? "There is nothing to write."
                : "Nothing was written. To write this, add --apply, and name the moment with --revision %d."
                    .formatted(target));
        return 0;
      }
      listing.note(
          "If this is interrupted, repeat it with --revision %d. To undo it, use --revision %d --overwrite."
              .formatted(target, present));
      plan.apply(
          store,
          printer,
          done -> listing.working("Written %d of %d keys".formatted(done, plan.size())));
      long conflicts = printer.count(Difference.CONFLICT);
      listing.note("Keys written: %d.".formatted(plan.size() - conflicts));
      if (conflicts > 0) {
        listing.note(
            "Keys left alone, because clients changed them meanwhile: %d.".formatted(conflicts));
      }
      return conflicts == 0 ? 0 : CONFLICTS;
    }
  }

  /** A linearizable read, so that the comparison includes every acknowledged write. */
  private static long newestRevision(StoreCalls store, ByteString anyKey)
      throws IOException, InterruptedException {
    return store
        .call(
            KVGrpc.getRangeMethod(),
            RangeRequest.newBuilder().setKey(anyKey).setCountOnly(true).build())
        .getHeader()
        .getRevision();
  }

  private PastKeys load(LiveHistory history, Moment moment, Listing listing)
      throws IOException, InterruptedException {
    LocateResponse found = history.locate(moment);
    if (!found.getCurrent()) {
      throw new IOException(
          "the member lags or has no leader: try again, or name another one with --endpoints");
    }
    if (found.getRevision() > found.getNewest()) {
      throw new IllegalArgumentException(
          "the store has only reached revision " + found.getNewest());
    }
    if (found.getRevision() >= found.getOldest()) {
      return history.at(found.getRevision());
    }
    Archive archive =
        archiveFlags
            .archive(moments.times())
            .orElseThrow(
                () ->
                    new IOException(
                        "%s is no longer there. %s For an earlier moment, name the archive with --store and --backup"
                            .formatted(moment.describe(moments.times()), history.describe(found))));
    archive.requireCluster(UUID.fromString(found.getClusterId()));
    listing.working("Loading a backup and replaying the archived log");
    return archive.load(moment);
  }
}
