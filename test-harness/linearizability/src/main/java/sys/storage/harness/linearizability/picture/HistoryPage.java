package sys.storage.harness.linearizability.picture;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sys.storage.harness.linearizability.history.History;
import sys.storage.harness.linearizability.history.Operation;
import sys.storage.harness.linearizability.history.Outcome;
import sys.storage.harness.linearizability.model.Model;
import sys.storage.harness.linearizability.verdict.Explanation;
import sys.storage.harness.linearizability.verdict.Verdict;

/**
 * Renders a history as a self-contained HTML page. The page has a lane for each client and for each
 * kind of annotation. The counterexample is drawn in the foreground.
 */
public final class HistoryPage {

  private static final long LONGEST_READABLE_TIME = 1_000_000_000_000L;

  private final Map<Long, String> reasons = new HashMap<>();
  private final Set<Long> members = new HashSet<>();
  private final Set<Long> blocked = new HashSet<>();

  /** The time from which the page counts. */
  private final long origin;

  private HistoryPage(History<?, ?> history) {
    long first = history.operations().stream().mapToLong(Operation::callTime).min().orElse(0);
    origin = Math.abs(first) < LONGEST_READABLE_TIME ? 0 : first;
  }

  /**
   * Returns the HTML of the page.
   *
   * @param title the page's title, such as the name of the file
   * @param model the model that the history was checked against
   * @param annotations intervals to draw in their own lanes, above the clients
   */
  public static <S, I, O> String of(
      String title,
      Model<S, I, O> model,
      History<I, O> history,
      Verdict<I, O> verdict,
      List<Annotation> annotations) {
    return of(title, model, history, verdict, annotations, "");
  }

  /**
   * Returns the HTML of the page, with additional sections.
   *
   * @param sections HTML to insert between the verdict and the counterexample
   */
  public static <S, I, O> String of(
      String title,
      Model<S, I, O> model,
      History<I, O> history,
      Verdict<I, O> verdict,
      List<Annotation> annotations,
      String sections) {
    String data = new HistoryPage(history).json(title, model, history, verdict, annotations);
    // The data is embedded in a script element. Escape angle brackets, so that no text closes it.
    String harmless = data.replace("<", "\\u003c").replace(">", "\\u003e");
    return Resources.read("page.html")
        .replace("@PALETTE@", Resources.PALETTE)
        .replace("@SCRIPT@", Resources.read("page.js"))
        .replace("@SECTIONS@", sections)
        .replace("@DATA@", harmless);
  }

  private <S, I, O> String json(
      String title,
      Model<S, I, O> model,
      History<I, O> history,
      Verdict<I, O> verdict,
      List<Annotation> annotations) {
    Map<String, Object> page = new LinkedHashMap<>();
    page.put("title", title);
    page.put("origin", Long.toString(origin));
    List<Operation<I, O>> counterexample = new ArrayList<>();
    List<Stream<String>> candidates = new ArrayList<>();
    switch (verdict) {
      case Verdict.Linearizable<I, O> unused -> {
        page.put("verdict", "linearizable");
        page.put("detail", "");
      }
      case Verdict.Unknown<I, O>(
              var partition,
              var reason,
              var unusedProgress,
              var unusedFindings) -> {
        page.put("verdict", "unknown");
        page.put(
            "detail",
            ": the check of %s stopped early (%s)"
                .formatted(operationsOf(partition), reason.name().toLowerCase(Locale.ROOT)));
      }
      case Verdict.Violation<I, O>(var partition, var smallest, var why, var unused) -> {
        page.put("verdict", "violation");
        page.put("detail", ": %s are not linearizable".formatted(operationsOf(partition)));
        page.put("partition", String.valueOf(partition));
        page.put(
            "smallest",
            "The counterexample: %d of %d operations%s"
                .formatted(
                    smallest.operations().size(),
                    smallest.of(),
                    smallest.minimal() ? ", none of which can be dropped" : ""));
        page.put("why", why(model, why));
        counterexample.addAll(smallest.operations());
        smallest.operations().forEach(it -> members.add(it.id()));
        why.blocked().forEach(it -> blocked.add(it.id()));
        for (var candidate : why.candidates()) {
          reasons.put(candidate.operation().id(), candidate.reason());
          candidates.add(Stream.of(text(model, candidate.operation()), candidate.reason()));
        }
      }
    }
    Map<Long, Operation<I, O>> recorded =
        history.operations().stream()
            .filter(it -> members.contains(it.id()))
            .collect(Collectors.toMap(Operation::id, it -> it));
    page.put(
        "counterexample",
        counterexample.stream()
            .map(it -> {
              // Shrinking may have dropped the answer. The page shows what happened, and says so.
              Operation<I, O> original = recorded.getOrDefault(it.id(), it);
              Map<String, Object> json = operation(model, original);
              json.put("ignored", it.isInfo() && !original.isInfo());
              return json;
            }));
    page.put("candidates", candidates.stream());

    page.put("operations", history.operations().stream().map(it -> operation(model, it)));
    page.put("notes", annotations.stream().map(this::note));
    return JsonText.of(page);
  }

  private static String operationsOf(Object partition) {
    return partition.equals(Model.WHOLE) || partition.equals("")
        ? "the operations"
        : "the operations on the key “%s”".formatted(partition);
  }

  private static <I, O> String why(Model<?, I, O> model, Explanation<I, O> why) {
    String longest =
        why.longest().stream().map(it -> text(model, it)).collect(Collectors.joining("; "));
    return "The longest order that exists: %s. It leaves %s."
        .formatted(longest.isEmpty() ? "none" : longest, why.state());
  }

  private <S, I, O> Map<String, Object> operation(Model<S, I, O> model, Operation<I, O> operation) {
    String kind =
        switch (operation.outcome()) {
          case Outcome.Ok<O> unused -> "ok";
          case Outcome.Fail<O> unused -> "fail";
          case Outcome.Info<O> unused -> "info";
        };
    long id = operation.id();
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("client", operation.client());
    json.put("text", text(model, operation));
    json.put("key", String.valueOf(model.partition(operation.input())));
    json.put("kind", kind);
    json.put("call", operation.callTime() - origin);
    json.put("end", operation.returnTime() - origin);
    json.put("look", model.footprint(operation.input(), operation.output()).readOnly());
    json.put("member", members.contains(id));
    json.put("blocked", blocked.contains(id));
    Optional.ofNullable(reasons.get(id)).ifPresent(reason -> json.put("reason", reason));
    return json;
  }

  private Map<String, Object> note(Annotation note) {
    return Map.of(
        "lane",
        note.lane(),
        "text",
        note.text(),
        "start",
        note.start() - origin,
        "end",
        note.end() - origin);
  }

  private static <I, O> String text(Model<?, I, O> model, Operation<I, O> operation) {
    return model.describe(operation.input(), operation.output());
  }
}
