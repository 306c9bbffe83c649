package sys.storage.harness.simulation.mutant;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import sys.storage.harness.mutation.Mutant;

/** Runs every mutant and prints the check that killed it. */
@Command(
    name = "mutants",
    mixinStandardHelpOptions = true,
    description =
        "Breaks the protocol in many ways, one at a time; the simulator must detect each.")
public final class MutantsMain implements Callable<Integer> {

  private static final double SECOND = 1e9;

  private final PrintStream out = System.out;

  @Option(names = "--seeds", description = "number of seeds per mutant (default: ${DEFAULT-VALUE})")
  private long seeds = 300;

  @Option(
      names = "--only",
      split = ",",
      description = "run only the mutants whose name contains one of these strings")
  private List<String> only = List.of("");

  @Option(
      names = "--open",
      description = "run only the mutants that are known to survive the seeds")
  private boolean open;

  @Option(names = "--explain", description = "show what was detected, and why the rule exists")
  private boolean explain;

  @Option(names = "--json", description = "file for the result table (default: ${DEFAULT-VALUE})")
  private Path json = Path.of("target", "mutants.json");

  @Option(
      names = "--threads",
      description = "number of mutants run in parallel (default: one per core)")
  private int threads = Runtime.getRuntime().availableProcessors();

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new MutantsMain()).execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException, ExecutionException {
    long started = System.nanoTime();
    List<Mutant> mutants =
        (open ? Catalogue.open() : Catalogue.all())
            .stream().filter(mutant -> only.stream().anyMatch(mutant.name()::contains)).toList();
    out.printf("%-68s %-26s %5s %12s%n", "mutant", "killed by", "seeds", "events");
    List<MutantOutcome> fates = fates(mutants);
    double seconds = (System.nanoTime() - started) / SECOND;
    write(fates, seconds);
    long killed = fates.stream().filter(MutantOutcome::isKilled).count();
    out.printf("%.0f s%n", seconds);
    out.printf("%d of %d mutants killed%n", killed, fates.size());
    return killed == fates.size() && !fates.isEmpty() ? 0 : 1;
  }

  private List<MutantOutcome> fates(List<Mutant> mutants)
      throws InterruptedException, ExecutionException {
    Map<String, Long> earlier = earlierSeeds();
    try (var workers = Executors.newFixedThreadPool(threads)) {
      List<Future<MutantOutcome>> running =
          mutants.stream()
              .map(mutant ->
                  workers.submit(() ->
                      new MutantRun(mutant).run(seeds, earlier.getOrDefault(mutant.name(), 1L))))
              .toList();
      var fates = new ArrayList<MutantOutcome>();
      for (Future<MutantOutcome> future : running) {
        MutantOutcome fate = future.get();
        fates.add(fate);
        print(fate);
      }
      return fates;
    }
  }

  /** The seed that detected a mutant in the previous run will probably detect the mutant again. */
  private Map<String, Long> earlierSeeds() {
    var found = new TreeMap<String, Long>();
    try {
      for (JsonNode row : new ObjectMapper().readTree(json.toFile()).path("mutants")) {
        found.put(row.path("mutant").asText(), row.path("seeds").asLong(1));
      }
    } catch (IOException _) {
      // Without a readable table, each search begins with the first seed.
    }
    return found;
  }

  private void print(MutantOutcome fate) {
    out.println(fate.row());
    if (explain) {
      out.printf("    %s%n    %s%n", fate.mutant().why(), fate.text());
    }
  }

  private void write(List<MutantOutcome> fates, double seconds) throws IOException {
    var content = new TreeMap<String, Object>();
    content.put("seedsAtMost", seeds);
    content.put("wallSeconds", seconds);
    content.put("killed", fates.stream().filter(MutantOutcome::isKilled).count());
    content.put("mutants", fates.stream().map(MutantsMain::json).toList());
    Files.createDirectories(json.toAbsolutePath().getParent());
    new ObjectMapper()
        .enable(SerializationFeature.INDENT_OUTPUT)
        .writeValue(json.toFile(), content);
  }

  private static Map<String, Object> json(MutantOutcome fate) {
    var row = new TreeMap<String, Object>();
    row.put("mutant", fate.mutant().name());
    row.put("why", fate.mutant().why());
    row.put("killed", fate.isKilled());
    row.put("killedBy", fate.killer().orElse(""));
    row.put("seeds", fate.seeds());
    row.put("events", fate.events());
    row.put("noticed", fate.text());
    return row;
  }
}
