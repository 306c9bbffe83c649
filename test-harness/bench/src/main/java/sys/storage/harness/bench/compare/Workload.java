package sys.storage.harness.bench.compare;

import java.util.List;

/**
 * A workload of etcd's {@code benchmark} program.
 *
 * @param name the program's subcommand
 * @param operations the number by which the members' CPU time is divided
 * @param flags separated by spaces
 */
public record Workload(String name, int operations, String flags) {

  private static final String SMALL_VALUES = "--key-space-size=1000 --key-size=16 --val-size=256";

  static final Workload PUT = new Workload("put", 20_000, SMALL_VALUES);
  static final Workload RANGE = new Workload("range", 20_000, Store.KEY + " --consistency=l");
  static final Workload KEEP_ALIVE = new Workload("lease-keepalive", 20_000, "");
  private static final Workload WATCH =
      new Workload(
          "watch",
          2_000,
          "--streams=64 --watch-per-stream=50 --watched-key-total=100 --key-space-size=100");

  /** Gets the JVM to compile the path of a write before a measurement. */
  public static final Workload WARM_UP = new Workload("put", 200_000, "--val-size=100");

  /** The workloads of one round, in the order in which they run. */
  public static final List<Workload> ROUND =
      List.of(
          PUT,
          RANGE,
          new Workload("txn-put", 8_000, "--txn-ops=4 " + SMALL_VALUES),
          new Workload("stm", 6_000, "--keys=1000 --keys-per-txn=2"),
          KEEP_ALIVE,
          WATCH);

  List<String> arguments() {
    String total = name.equals(WATCH.name) ? "--put-total" : "--total";
    return List.of("%s %s=%d %s".formatted(name, total, operations, flags).strip().split(" "));
  }
}
