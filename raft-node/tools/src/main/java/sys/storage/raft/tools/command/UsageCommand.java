package sys.storage.raft.tools.command;

import com.google.common.base.Preconditions;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.engine.admin.inspection.UsageReport;
import sys.storage.raft.engine.admin.inspection.UsageScan;
import sys.storage.raft.engine.state.command.KeyText;
import sys.storage.raft.etcd.api.InspectionGrpc;
import sys.storage.raft.etcd.api.LocateRequest;
import sys.storage.raft.etcd.api.UsageRequest;
import sys.storage.raft.etcdlink.StoreCalls;

/** The command {@code raft-node usage}. */
@Command(
    name = "usage",
    description =
        "Shows which prefixes fill the store, which clients keep it busy, and who holds its connections, watches and leases.",
    exitCodeList = {"0:the report was printed", "1:no member gave a report", "2:invalid arguments"})
final class UsageCommand extends InspectionCommand {
  private static final Duration LONGEST_SCAN = Duration.ofMinutes(2);

  @Parameters(paramLabel = "PREFIX", arity = "0..1", description = "Look only below this prefix.")
  private String prefix = "";

  @Option(
      names = "--top",
      paramLabel = "NUMBER",
      description =
          "How many prefixes and clients to show, besides any that stand out. Default: ${DEFAULT-VALUE}")
  private int rows = UsageReport.USUAL_ROWS;

  @Option(
      names = "--sample",
      paramLabel = "SECONDS",
      description = "How long to count requests. Default: ${DEFAULT-VALUE}")
  private long sampleSeconds = UsageReport.USUAL_SAMPLE.toSeconds();

  @Override
  int run(PrimaryAccess members, Listing listing) throws IOException, InterruptedException {
    long longest = UsageReport.LONGEST_SAMPLE.toSeconds();
    Preconditions.checkArgument(
        rows >= 1 && rows <= UsageScan.MAX_ROWS, "--top must be 1 to %s", UsageScan.MAX_ROWS);
    Preconditions.checkArgument(
        sampleSeconds >= 0 && sampleSeconds <= longest, "--sample must be 0 to %s", longest);
    var request =
        UsageRequest.newBuilder()
            .setPrefix(KeyText.parse(prefix))
            .setRows(rows)
            .setSampleMillis(TimeUnit.SECONDS.toMillis(sampleSeconds))
            .build();
    try (var store = new StoreCalls(members)) {
      // A short call finds a member that works, before the long call waits for it.
      var _ = store.call(InspectionGrpc.getLocateMethod(), LocateRequest.getDefaultInstance());
      listing.working("Counting keys and requests");
      ByteString answer =
          store.call(InspectionGrpc.getUsageMethod(), request, LONGEST_SCAN).getJson();
      if (json) {
        listing.line(answer.toStringUtf8());
      } else {
        UsageReport report = Json.read(answer.toByteArray(), UsageReport.class);
        UsageTable.print(report, spec.commandLine().getOut());
        report.notes().forEach(listing::note);
      }
      return 0;
    }
  }
}
