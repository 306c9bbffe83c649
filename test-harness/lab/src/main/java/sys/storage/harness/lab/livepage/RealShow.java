package sys.storage.harness.lab.livepage;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.fault.FaultFailed;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.raft.server.http.page.WebPage;

/**
 * Shows a real cluster as one of its members sees it, and adds buttons. {@code GET events} relays
 * that member's events. {@code POST press} presses a button. {@code GET cuts} returns where the
 * network is partitioned.
 */
public final class RealShow implements Show {

  private static final Duration HEAD_LIMIT = Duration.ofSeconds(5);
  private static final int LOOKS = 5;

  private final Members members;
  private final ButtonActions actions;
  private final HttpClient http;
  private final WebPage page =
      WebPage.of(
          "Raft cluster",
          WebPage.resources(WebPage.class, "begin.html")
              + WebPage.resources(RealShow.class, "buttons.html"),
          "",
          WebPage.resources(WebPage.class, "member.js")
              + WebPage.resources(RealShow.class, "press.js"));

  /**
   * Creates the show for an existing cluster.
   *
   * @param laboratory where the cluster runs; the caller closes it
   */
  public RealShow(Laboratory laboratory, Cluster cluster) {
    members = new Members(cluster, laboratory.reach(), laboratory.processes());
    http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(HEAD_LIMIT)
            .sslContext(members.tls())
            .build();
    actions = new ButtonActions(laboratory, cluster, http);
  }

  @Override
  public WebPage page() {
    return page;
  }

  @Override
  public Answer answer(String what, byte[] body) {
    try {
      return switch (what) {
        case "GET events" -> events();
        case "GET cuts" ->
            Answer.of(
                Answer.OK,
                "application/json",
                actions.cuts().stream()
                    .map(String::valueOf)
                    .collect(Collectors.joining(",", "[", "]")));
        case "POST press" ->
            Answer.text(
                Answer.OK,
                actions.press(Button.parse(new String(body, StandardCharsets.UTF_8).strip())));
        default -> Answer.text(Answer.NOT_FOUND, "there is nothing here but the page itself");
      };
    } catch (IllegalArgumentException e) {
      return Answer.text(Answer.BAD_REQUEST, String.valueOf(e.getMessage()));
    } catch (FaultFailed e) {
      return Answer.text(Answer.CONFLICT, e.reason());
    } catch (KubernetesClientException e) {
      return Answer.text(Answer.UNAVAILABLE, "the API server returned an error: " + e.getMessage());
    }
  }

  /** Relays the leader's events, or those of another member if no leader responds. */
  private Answer events() {
    // The first look can time out in this program's own first TLS handshakes.
    return IntStream.range(0, LOOKS)
        .mapToObj(_ -> eventsOfAnyMember())
        .flatMap(Optional::stream)
        .findFirst()
        .map(Answer::events)
        .orElseGet(() -> Answer.text(Answer.UNAVAILABLE, "no member is responding"));
  }

  private Optional<InputStream> eventsOfAnyMember() {
    List<MemberView> present =
        members.observe().stream()
            .filter(it -> it.term() > 0)
            .sorted(Comparator.comparing(MemberView::leads).reversed())
            .toList();
    for (MemberView member : present) {
      Optional<InputStream> events = members.apiAddress(member).flatMap(this::events);
      if (events.isPresent()) {
        return events;
      }
    }
    return Optional.empty();
  }

  private Optional<InputStream> events(URI member) {
    try {
      HttpResponse<InputStream> answer =
          http.send(
              members.access().request(member.resolve("/events")).timeout(HEAD_LIMIT).build(),
              BodyHandlers.ofInputStream());
      if (answer.statusCode() == Answer.OK) {
        return Optional.of(answer.body());
      }
      answer.body().close();
    } catch (IOException e) {
      // The caller tries the next member.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return Optional.empty();
  }

  /** Heals the network, and leaves the cluster running. */
  @Override
  public void close() {
    try {
      actions.close();
    } finally {
      http.shutdownNow();
      members.close();
    }
  }
}
