package sys.storage.raft.tools.command;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.engine.admin.inspection.Archive;
import sys.storage.raft.engine.admin.inspection.ChangeQuery;
import sys.storage.raft.engine.admin.inspection.Moment;
import sys.storage.raft.engine.admin.inspection.TimeText;
import sys.storage.raft.engine.state.command.KeyText;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.etcdlink.StoreCalls;
import sys.storage.raft.tools.past.LiveHistory;
import sys.storage.raft.tools.past.Past;

/** The command {@code raft-node changes}. */
@Command(
    name = "changes",
    description =
        "Lists when the keys of a prefix changed, how, and by which user. Only the archived log knows the users.",
    exitCodeList = {
      "0:the known changes were listed",
      "1:the list is incomplete because of an error",
      "2:invalid arguments"
    })
final class ChangesCommand extends InspectionCommand {
  private static final Duration USUAL_SPAN = Duration.ofHours(1);

  private final Archive.Flags archiveFlags;

  @Parameters(paramLabel = "PREFIX", description = "The beginning of the keys, or '' for all.")
  private String prefix = "";

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description = "The start, " + MomentOptions.EXAMPLES + ". Default: an hour before the end.")
  private Optional<String> since = Optional.empty();

  @Option(names = "--until", paramLabel = "TIME", description = "The end. Default: now.")
  private Optional<String> until = Optional.empty();

  @Option(
      names = "--after-revision",
      paramLabel = "NUMBER",
      description = "Start after this revision, as etcdctl numbers it.")
  private Optional<Long> afterRevision = Optional.empty();

  @Option(
      names = "--until-revision",
      paramLabel = "NUMBER",
      description = "End with this revision.")
  private Optional<Long> untilRevision = Optional.empty();

  @Option(names = "--values", description = "Also print the value that was written or deleted.")
  private boolean values;

  @Mixin private MomentOptions moments = new MomentOptions();

  ChangesCommand(Archive.Flags archiveFlags) {
    this.archiveFlags = archiveFlags;
  }

  @Override
  int run(PrimaryAccess members, Listing listing) throws IOException, InterruptedException {
    TimeText times = moments.times();
    Optional<Moment> end = moments.of(until, untilRevision);
    Moment last = end.orElse(new Moment.Time(Instant.now()));
    Moment start =
        moments
            .of(since, afterRevision)
            .orElse(
                last instanceof Moment.Time(Instant time)
                    ? new Moment.Time(time.minus(USUAL_SPAN))
                    : new Moment.Revision(EtcdRevisions.FIRST));
    if (last.precedes(
        afterRevision.orElse(0L),
        start instanceof Moment.Time(Instant time) ? time : Instant.MIN)) {
      throw new IllegalArgumentException(
          "the start, %s, is after the end, %s"
              .formatted(start.describe(times), last.describe(times)));
    }
    // Without an end, the members' clocks must not decide what counts as now.
    var query =
        new ChangeQuery(
            KeyText.parse(prefix), values, start, end.orElse(new Moment.Revision(Long.MAX_VALUE)));
    listing.note(
        "Changes after %s, up to %s.".formatted(start.describe(times), last.describe(times)));
    var printer = new ChangePrinter(listing, times, json, values);
    listing.working("Reading the changes");
    try (var store = new StoreCalls(members)) {
      new Past(new LiveHistory(store, times), archiveFlags.archive(times), listing::note)
          .list(query, printer);
    }
    listing.flush();
    listing.note("Changes listed: %d.".formatted(printer.count()));
    return 0;
  }
}
