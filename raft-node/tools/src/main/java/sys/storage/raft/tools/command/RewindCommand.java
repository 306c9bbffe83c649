package sys.storage.raft.tools.command;

import com.google.common.base.Preconditions;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.engine.admin.inspection.Archive;
import sys.storage.raft.engine.admin.inspection.Moment;
import sys.storage.raft.engine.state.command.KeyText;
import sys.storage.raft.etcdlink.StoreCalls;
import sys.storage.raft.tools.past.BatchWriter;
import sys.storage.raft.tools.past.ChosenChanges;
import sys.storage.raft.tools.past.Comparison;
import sys.storage.raft.tools.past.Difference;
import sys.storage.raft.tools.past.KeySelection;
import sys.storage.raft.tools.past.LiveHistory;
import sys.storage.raft.tools.past.Past;
import sys.storage.raft.tools.past.Revisions;
import sys.storage.raft.tools.past.RewindPlan;

/** The command {@code raft-node rewind}. */
@Command(
    name = "rewind",
    description = {
      "Makes keys as they were, or undoes single changes, in the running cluster. It prints the difference, and writes only with --apply.",
      "A rewind is a series of ordinary transactions. You can interrupt it, repeat it and undo it."
    },
    exitCodeList = {
      "0:the difference was printed, or written",
      "1:the past is not there, a quota is too small, you declined, or the cluster failed",
      "2:invalid arguments",
      "3:some keys were left alone, because clients changed them meanwhile"
    })
final class RewindCommand extends InspectionCommand {
  private static final int CONFLICTS = 3;

  private final Archive.Flags archiveFlags;

  @Parameters(paramLabel = "PREFIX", arity = "0..*", description = "The beginning of the keys.")
  private List<String> prefixes = List.of();

  @Option(
      names = "--exact",
      paramLabel = "KEY",
      description = "One key, without those that begin with it. Can be repeated.")
  private List<String> exactKeys = List.of();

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

  @Option(
      names = "--undo",
      paramLabel = "REVISIONS",
      description =
          "Undo the changes of some revisions, such as 12-15,18. A rewind prints its own at the end.")
  private Optional<String> undo = Optional.empty();

  @Mixin private RewindInput input = new RewindInput();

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
  boolean readsStandardInput() {
    return input.needsStandardInput();
  }

  @Override
  int run(PrimaryAccess members, Listing listing) throws IOException, InterruptedException {
    Optional<Moment> named = checkedMoment();
    Optional<Revisions> undone = undo.map(Revisions::parse);
    Optional<ChosenChanges> chosen =
        input.hasChanges() ? Optional.of(input.changes()) : Optional.empty();
    KeySelection namedKeys = KeySelection.of(parse(prefixes), parse(exactKeys));
    var printer = new DifferencePrinter(listing, json, all);
    try (var store = new StoreCalls(members);
        var plan = new RewindPlan()) {
      var live = new LiveHistory(store, moments.times());
      var past = new Past(live, archiveFlags.archive(moments.times()), listing::note);
      listing.working("Loading the past");
      if (undone.isPresent()) {
        chosen = Optional.of(ChosenChanges.of(undone.get(), past));
      }
      Moment moment = chosen.map(ChosenChanges::moment).or(() -> named).orElseThrow();
      KeySelection keys = chosen.map(ChosenChanges::selection).orElse(namedKeys);
      Comparison found;
      long target;
      String again;
      try (Past.Loaded then = past.load(moment)) {
        target = then.keys().revision();
        again = chosen.isPresent() ? "the same changes" : flagFor(moment, then);
        listing.note(heading(keys, moment, target));
        listing.working("Comparing the keys");
        var request = new Comparison.Request(keys, chosen, overwrite);
        found = Comparison.run(request, then.keys(), past, live, plan, printer);
      }
      printer.summarize(chosen.isEmpty());
      found.empty().forEach(part -> listing.note(emptiness(part)));
      found.excesses().forEach(listing::note);
      var writer = new BatchWriter(store, past, found.present(), printer::conflict);
      try {
        return mayWrite(plan, found, again, printer, listing)
            ? write(plan, writer, printer, listing)
            : 0;
      } finally {
        printer.finish(target, found.present(), writer.written());
      }
    }
  }

  /** Returns empty if the user has chosen changes, which imply their keys and their moment. */
  private Optional<Moment> checkedMoment() {
    Optional<Moment> moment = moments.of(time, revision);
    boolean namesKeys = !prefixes.isEmpty() || !exactKeys.isEmpty();
    if (input.hasChanges() || undo.isPresent()) {
      Preconditions.checkArgument(
          input.hasChanges() != undo.isPresent() && !namesKeys && moment.isEmpty() && !overwrite,
          "--changes and --undo each say all that is undone: leave out the other, the keys, the moment and --overwrite");
    } else {
      Preconditions.checkArgument(
          namesKeys, "name a prefix such as /app/, or use --exact or --changes");
      Preconditions.checkArgument(moment.isPresent(), "name the moment with --time or --revision");
    }
    return moment;
  }

  private static List<ByteString> parse(List<String> texts) {
    // An unset variable of a script must not rewind the whole store.
    Preconditions.checkArgument(
        !texts.contains(""), "the prefix is empty: name one, such as /app/");
    return texts.stream().map(KeyText::parse).toList();
  }

  /** After a rollback of the volumes, the archive has two states with the same revision. */
  private String flagFor(Moment moment, Past.Loaded then) {
    return then.archived() && moment instanceof Moment.Time
        ? "--time " + moment.describe(moments.times())
        : "--revision " + then.keys().revision();
  }

  private String heading(KeySelection keys, Moment moment, long target) {
    if (input.hasChanges() || undo.isPresent()) {
      return "Comparing %d keys with what they were before the chosen changes."
          .formatted(keys.parts().size());
    }
    return "Comparing %s with revision %d%s."
        .formatted(
            keys.parts().stream()
                .map(it -> KeyText.of(it.start()))
                .collect(Collectors.joining(", ")),
            target,
            time.isPresent() ? ", as of " + moment.describe(moments.times()) : "");
  }

  private static String emptiness(KeySelection.Part part) {
    return (part.exact()
            ? "The key %s existed at neither time. Check its spelling."
            : "No key began with %s at either time. Check its spelling, and leave out any *.")
        .formatted(KeyText.of(part.start()));
  }

  /**
   * @param again how to name the same past state in another command
   */
  private boolean mayWrite(
      RewindPlan plan, Comparison found, String again, DifferencePrinter printer, Listing listing)
      throws IOException {
    if (plan.size() == 0) {
      listing.note("There is nothing to write.");
      return false;
    }
    if (!apply) {
      listing.note(
          "Nothing was written. To write this, add --apply, and name %s%s."
              .formatted(again.startsWith("--") ? "the moment with " : "", again));
      return false;
    }
    if (!found.excesses().isEmpty()) {
      throw new IOException("nothing was written, because the result would exceed a quota");
    }
    String question = "This overwrites or deletes %d keys.".formatted(printer.destroyed());
    if (printer.destroyed() > 0 && !json && !input.confirms(question, listing)) {
      throw new IOException("nothing was written");
    }
    listing.note(
        "If this is interrupted, repeat it with %s. Its writes come after revision %d. To undo it, keep its last line."
            .formatted(again, found.present()));
    return true;
  }

  private static int write(
      RewindPlan plan, BatchWriter writer, DifferencePrinter printer, Listing listing)
      throws IOException, InterruptedException {
    Runnable adviseUndo =
        () -> {
          if (!writer.written().isEmpty()) {
            listing.note("To undo only these writes, run rewind with --undo " + writer.written());
          }
        };
    var afterInterruption = new Thread(adviseUndo);
    Runtime.getRuntime().addShutdownHook(afterInterruption);
    try {
      plan.apply(
          writer, done -> listing.working("Written %d of %d keys".formatted(done, plan.size())));
      long conflicts = printer.count(Difference.CONFLICT);
      listing.note("Keys written: %d.".formatted(plan.size() - conflicts));
      if (conflicts > 0) {
        listing.note(
            "Keys left alone, because clients changed them meanwhile: %d.".formatted(conflicts));
      }
      return conflicts == 0 ? 0 : CONFLICTS;
    } finally {
      try {
        Runtime.getRuntime().removeShutdownHook(afterInterruption);
        adviseUndo.run();
      } catch (IllegalStateException _) {
        // The process is ending, and the hook gives the advice.
      }
    }
  }
}
