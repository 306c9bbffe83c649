package sys.storage.harness.lab.reproduction;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import sys.storage.harness.linearizability.format.Note;
import sys.storage.harness.linearizability.model.KeyValue.Input;
import sys.storage.harness.linearizability.model.KeyValue.Output;
import sys.storage.harness.testbed.history.HistoryRecorder;

/** Records a run: the history for the checker, and the events for the report. Not thread-safe. */
final class Timeline implements Closeable {

  private final HistoryRecorder history;
  private final Consumer<String> told;
  private final List<Moment> moments = new ArrayList<>();
  private final Map<String, List<Majority>> lastCounted = new HashMap<>();
  private List<Set<Integer>> sides = List.of();
  private Optional<Note> cut = Optional.empty();

  /**
   * Starts recording.
   *
   * @param file the file that the history is written to
   * @param told receives each line of progress immediately
   */
  Timeline(Path file, Consumer<String> told) throws IOException {
    this.history = new HistoryRecorder(file);
    this.told = told;
  }

  long now() {
    return history.nowNanos();
  }

  Path file() {
    return history.file();
  }

  /** Returns the events in chronological order. */
  List<Moment> moments() {
    return List.copyOf(moments);
  }

  void step(long startNanos, String text) {
    long end = now();
    moments.add(new Moment.StepDone(end, text));
    tell(end, "%s  (%d ms)".formatted(text, (end - startNanos) / 1_000_000));
  }

  void cut(Scene scene, Set<Integer> left, Set<Integer> right) {
    endCut();
    sides = List.of(left, right);
    Set<String> here = names(scene, left);
    Set<String> there = names(scene, right);
    cut =
        Optional.of(
            history.begin(
                "faults",
                "cut %s | %s".formatted(String.join(",", here), String.join(",", there))));
    moments.add(new Moment.Cut(now(), here, there));
  }

  private static Set<String> names(Scene scene, Set<Integer> members) {
    return members.stream().map(scene::name).collect(Collectors.toCollection(TreeSet::new));
  }

  void healed() {
    endCut();
    long now = now();
    moments.add(new Moment.Cut(now, Set.of(), Set.of()));
    moments.add(new Moment.StepDone(now, "healed: every member hears every other"));
    tell(now, "healed: every member hears every other");
  }

  private void endCut() {
    sides = List.of();
    cut.ifPresent(history::end);
    cut = Optional.empty();
  }

  void leads(String member, long term) {
    long now = now();
    history.begin("leader", "%s leads term %d".formatted(member, term));
    moments.add(new Moment.Leads(now, member, term));
    tell(now, "%s leads in term %d".formatted(member, term));
  }

  /** Returns the members on the same side of the partition; empty if there is no partition. */
  Set<Integer> sideOf(int member) {
    return sides.stream().filter(side -> side.contains(member)).findFirst().orElse(Set.of());
  }

  /** Records the majorities of a member, unless they are the same as before. */
  void counted(String member, List<Majority> majorities) {
    if (majorities.equals(lastCounted.put(member, majorities))) {
      return;
    }
    for (Majority majority : majorities) {
      long now = now();
      moments.add(new Moment.Counted(now, member, majority));
      tell(now, "%s reaches %s".formatted(member, majority.text()));
    }
  }

  Reply put(String member, String key, String value, Supplier<Reply> call) {
    return record(member, new Input.Put(key, value), "PUT %s=%s".formatted(key, value), call);
  }

  Reply get(String member, String key, Supplier<Reply> call) {
    return record(member, new Input.Get(key), "GET " + key, call);
  }

  private Reply record(String member, Input input, String request, Supplier<Reply> call) {
    int client = client(member);
    history.invoke(client, input);
    Reply reply = call.get();
    boolean isRead = input instanceof Input.Get;
    if (isRead ? reply instanceof Reply.Written : reply instanceof Reply.Read) {
      throw new IllegalStateException("%s was answered by %s".formatted(request, reply));
    }
    boolean success = true;
    String answer;
    switch (reply) {
      case Reply.Written(long index, long revision) -> {
        history.ok(client, new Output.Done(), revision);
        answer = "acknowledged, index " + index;
      }
      case Reply.Read(Optional<String> value, long revision) -> {
        history.ok(client, new Output.Value(value), revision);
        answer = value.orElse("not found");
      }
      case Reply.Refused(String why) -> {
        history.fail(client, why);
        answer = "refused, " + why;
        success = false;
      }
      case Reply.Unknown(String why) when isRead -> {
        history.fail(client, why);
        answer = "no answer, " + why;
        success = false;
      }
      case Reply.Unknown(String why) -> {
        history.info(client, why);
        answer = "outcome unknown, " + why;
        success = false;
      }
    }
    long now = now();
    String text = "%s: %s".formatted(request, answer);
    moments.add(new Moment.Answered(now, member, text, success));
    tell(now, "%s at %s".formatted(text, member));
    return reply;
  }

  /** Returns the client number for a member. Client n sends all requests to member n. */
  private static int client(String member) {
    return Integer.parseInt(member.substring(member.lastIndexOf('-') + 1));
  }

  private void tell(long atNanos, String text) {
    told.accept("%7.2f s  %s".formatted(atNanos / 1e9, text));
  }

  @Override
  public void close() throws IOException {
    history.close();
  }
}
