package sys.storage.harness.lab.livepage;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.fault.FaultFailed;
import sys.storage.harness.testbed.fault.Network;
import sys.storage.harness.testbed.laboratory.Laboratory;

/** Applies button presses to a real cluster, one at a time. */
final class ButtonActions implements AutoCloseable {

  /** A partition expires after this time, in case the user closes the page without healing it. */
  private static final Duration CUT_TTL = Duration.ofMinutes(10);

  /** Short, so that the page soon reports a write that a leader without a majority leaves open. */
  private static final Duration WRITE_LIMIT = Duration.ofSeconds(3);

  private static final int LETTERS = 26;

  private final Laboratory laboratory;
  private final Cluster cluster;
  private final Members members;
  private final Network network;
  private final HttpClient http;
  private List<Integer> cuts = List.of();
  private int values;

  ButtonActions(Laboratory laboratory, Cluster cluster, HttpClient http) {
    this.laboratory = laboratory;
    this.cluster = cluster;
    // A short timeout would leave a partition half applied when a member on a busy machine is slow.
    this.members =
        new Members(cluster, laboratory.reach(), laboratory.processes(), Members.PATIENT);
    this.network = new Network(members);
    this.http = http;
  }

  /** Returns the gaps at which the network is partitioned. Gap 1 lies between members 0 and 1. */
  synchronized List<Integer> cuts() {
    return cuts;
  }

  /**
   * Carries out a button's action, and returns a description of the result.
   *
   * @throws FaultFailed if the members do not accept injected faults, or do not respond
   */
  synchronized String press(Button button) {
    return switch (button) {
      case Button.Write() -> atEachSide(this::write);
      case Button.Read() -> atEachSide(this::read);
      case Button.Scale(int wanted) -> {
        cluster.scale(wanted);
        yield "Asked the operator to scale to %d members.".formatted(wanted);
      }
      case Button.Cut(List<Integer> gaps) -> cut(gaps);
      case Button.KillLeader() -> killLeaders();
      case Button.Start() -> "Killed members restart automatically.";
      case Button.Wipe(int member) -> {
        cluster.wipe(pod(member));
        yield "Wiped the disk of %s.".formatted(pod(member));
      }
    };
  }

  private String pod(int ordinal) {
    return cluster.name() + "-" + ordinal;
  }

  /** Returns the groups of pods that can reach each other, including pods that do not exist yet. */
  private List<List<String>> sides(List<Integer> gaps) {
    var sides = new ArrayList<List<String>>();
    int from = 0;
    for (int gap :
        IntStream.concat(gaps.stream().mapToInt(it -> it), IntStream.of(Button.MOST_MEMBERS))
            .toArray()) {
      sides.add(IntStream.range(from, gap).mapToObj(this::pod).toList());
      from = gap;
    }
    return sides;
  }

  private String cut(List<Integer> gaps) {
    network.endAll();
    cuts = List.of();
    if (gaps.isEmpty()) {
      return "The network is healed.";
    }
    // Recorded first, so that close() also heals a partition that failed halfway.
    cuts = List.copyOf(gaps);
    List<List<String>> sides = sides(gaps);
    List<String> present = members.observe().stream().map(MemberView::name).toList();
    for (List<String> side : sides) {
      List<String> others =
          sides.stream().filter(it -> !it.equals(side)).flatMap(List::stream).toList();
      side.stream().filter(present::contains).forEach(it -> network.dropAt(it, others, CUT_TTL));
    }
    return "The network is cut: "
        + sides.stream()
            .map(side -> side.stream().filter(present::contains).toList())
            .filter(side -> !side.isEmpty())
            .map(side -> String.join(" ", side))
            .collect(Collectors.joining(" | "));
  }

  private String killLeaders() {
    List<MemberView> leaders = members.observe().stream().filter(MemberView::leads).toList();
    if (leaders.isEmpty()) {
      throw new FaultFailed("there is no leader to kill");
    }
    leaders.forEach(leader -> laboratory.kill(leader.pod()));
    return "Killed: " + leaders.stream().map(MemberView::name).collect(Collectors.joining(", "));
  }

  /** A client's request to one member, which must answer without forwarding. */
  private interface Request {
    String send(URI member, String name) throws IOException, InterruptedException;
  }

  private String atEachSide(Request request) {
    List<MemberView> present = members.observe();
    var said = new ArrayList<String>();
    for (List<String> side : sides(cuts)) {
      Optional<MemberView> leader =
          present.stream()
              .filter(it -> side.contains(it.name()) && it.leads())
              .max(Comparator.comparingLong(MemberView::term));
      if (leader.isPresent()) {
        said.add(send(request, leader.get()));
      } else if (present.stream().anyMatch(it -> side.contains(it.name()))) {
        said.add("There is no leader on %s's side.".formatted(side.getFirst()));
      }
    }
    return String.join(" ", said);
  }

  private String send(Request request, MemberView leader) {
    try {
      Optional<URI> address = members.apiAddress(leader);
      return address.isPresent()
          ? request.send(address.get(), leader.name())
          : leader.name() + " has no address.";
    } catch (IOException e) {
      return leader.name() + " has not answered: it may be waiting for a majority.";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "interrupted";
    }
  }

  private String write(URI member, String name) throws IOException, InterruptedException {
    String value = Character.toString('a' + values++ % LETTERS);
    HttpResponse<String> answer =
        http.send(
            request(member)
                .header("Content-Type", "application/octet-stream")
                .PUT(BodyPublishers.ofString(value))
                .build(),
            BodyHandlers.ofString());
    return answer.statusCode() == Answer.OK
        ? "%s says that k = %s is written.".formatted(name, value)
        : "%s rejected k = %s: %s".formatted(name, value, answer.body());
  }

  private String read(URI member, String name) throws IOException, InterruptedException {
    HttpResponse<String> answer =
        http.send(
            request(member).header("Accept", "application/octet-stream").GET().build(),
            BodyHandlers.ofString());
    return answer.statusCode() == Answer.OK
        ? "%s says that k is %s.".formatted(name, answer.body())
        : "%s could not read k: %s".formatted(name, answer.body());
  }

  private HttpRequest.Builder request(URI member) {
    return members
        .access()
        .request(member.resolve("/kv/k"))
        .timeout(WRITE_LIMIT)
        .header("X-Raft-No-Forward", "true");
  }

  @Override
  public synchronized void close() {
    try (members) {
      if (!cuts.isEmpty()) {
        network.endAll();
      }
    }
  }
}
