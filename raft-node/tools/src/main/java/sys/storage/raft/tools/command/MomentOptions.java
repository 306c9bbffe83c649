package sys.storage.raft.tools.command;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import picocli.CommandLine.Option;
import sys.storage.raft.engine.admin.inspection.Moment;
import sys.storage.raft.engine.admin.inspection.TimeText;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;

/** Turns the flags for a time or a revision into a moment. */
final class MomentOptions {
  static final String EXAMPLES = "such as 10:42, '15m ago' or 2027-01-02T10:42:00Z";

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description =
          "The time zone for reading and printing times, such as Europe/Berlin or +01:00. Default: that of this machine.")
  private ZoneId zone = ZoneId.systemDefault();

  TimeText times() {
    return new TimeText(zone);
  }

  /** Returns empty if neither flag is given. */
  Optional<Moment> of(Optional<String> time, Optional<Long> revision) {
    if (time.isPresent() && revision.isPresent()) {
      throw new IllegalArgumentException("give a time or a revision, and not both");
    }
    if (revision.filter(number -> number < EtcdRevisions.FIRST).isPresent()) {
      throw new IllegalArgumentException("revisions begin at 1");
    }
    return time.<Moment>map(text -> new Moment.Time(times().parse(text, Instant.now())))
        .or(() -> revision.map(Moment.Revision::new));
  }
}
