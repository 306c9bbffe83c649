package sys.storage.raft.tools.command;

import com.google.common.base.Strings;
import com.google.protobuf.ByteString;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import sys.storage.raft.client.admin.QuotaStatus;
import sys.storage.raft.engine.admin.inspection.UsageReport;
import sys.storage.raft.engine.state.command.KeyText;

/** Prints a usage report for people. Names stand last, because they can have any length. */
final class UsageTable {
  private static final List<String> UNITS = List.of("B", "kB", "MB", "GB", "TB");

  private UsageTable() {}

  static void print(UsageReport report, PrintWriter out) {
    out.printf(
        "%10s %9s %9s %9s %8s  %s%n", "KEYS", "BYTES", "HISTORY", "WRITES/S", "WATCHES", "PREFIX");
    report.rows().forEach(row -> print(row, row.name(), out));
    UsageReport.Row rest = report.rest();
    if (rest.keys() + rest.historyBytes() + rest.watches() > 0) {
      print(rest, "(the rest)", out);
    }
    print(report.total(), "(total at revision %d)".formatted(report.revision()), out);
    out.println();
    if (!report.quotas().isEmpty()) {
      print(report.quotas(), out);
      out.println();
    }
    printHolders(report.holders(), report.limits(), out);
    if (report.clients().isEmpty()) {
      out.println("No client completed a request meanwhile. To look for longer, pass --sample.");
      return;
    }
    int width =
        report.clients().stream()
            .mapToInt(it -> it.address().length())
            .reduce("ADDRESS".length(), Math::max);
    out.printf("REQUESTS/S  %s  USER%n", Strings.padEnd("ADDRESS", width, ' '));
    for (UsageReport.Client client : report.clients()) {
      out.printf(
          Locale.ROOT,
          "%10.1f  %s  %s%n",
          client.requestsPerSecond(),
          Strings.padEnd(client.address(), width, ' '),
          client.user().isEmpty() ? "-" : client.user());
    }
  }

  private static void printHolders(
      List<UsageReport.Holding> holders, List<UsageReport.NearLimit> limits, PrintWriter out) {
    out.printf(
        "%11s %8s %8s %9s %9s  %s%n",
        "CONNECTIONS", "WATCHES", "LEASES", "SESSIONS", "MEMORY", "HOLDER");
    for (UsageReport.Holding it : holders) {
      out.printf(
          Locale.ROOT,
          "%,11d %,8d %,8d %,9d %9s  %s%n",
          it.connections(),
          it.watches(),
          it.leases(),
          it.sessions(),
          size(it.memoryBytes()),
          it.holder());
    }
    for (UsageReport.NearLimit it : limits) {
      out.printf(
          Locale.ROOT,
          "A limit of %s is %.0f%% used: %s.%n",
          it.member(),
          100 * it.usedRatio(),
          it.text());
    }
    out.println();
  }

  static void print(List<QuotaStatus> quotas, PrintWriter out) {
    out.printf(
        "%10s %10s %10s %9s %9s  %s%n",
        "QUOTA USED", "KEYS", "MAX KEYS", "BYTES", "MAX BYTES", "PREFIX");
    for (QuotaStatus quota : quotas) {
      out.printf(
          Locale.ROOT,
          "%9.0f%% %,10d %10s %9s %9s  %s%s%n",
          100 * quota.share(),
          quota.keys(),
          quota.maxKeys() == 0 ? "-" : String.format(Locale.ROOT, "%,d", quota.maxKeys()),
          size(quota.bytes()),
          quota.maxBytes() == 0 ? "-" : size(quota.maxBytes()),
          quota.prefix(),
          quota.user().isEmpty()
              ? ""
              : "  (RaftUser " + KeyText.of(ByteString.copyFromUtf8(quota.user())) + ")");
    }
  }

  private static void print(UsageReport.Row row, String name, PrintWriter out) {
    out.printf(
        Locale.ROOT,
        "%,10d %9s %9s %9.1f %8d  %s%n",
        row.keys(),
        size(row.bytes()),
        size(row.historyBytes()),
        row.writesPerSecond(),
        row.watches(),
        name);
  }

  private static String size(long bytes) {
    int unit = (Long.toString(bytes).length() - 1) / 3;
    return unit == 0
        ? bytes + " B"
        : String.format(Locale.ROOT, "%.1f %s", bytes / Math.pow(1000, unit), UNITS.get(unit));
  }
}
