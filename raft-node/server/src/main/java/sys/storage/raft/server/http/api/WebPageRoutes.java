package sys.storage.raft.server.http.api;

import com.google.protobuf.ByteString;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import sys.storage.raft.client.Json;
import sys.storage.raft.engine.admin.inspection.UsageReport;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.resources.fairness.Allowance;
import sys.storage.raft.engine.resources.fairness.Limit;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.KeyText;
import sys.storage.raft.server.admin.usage.UsageSurvey;
import sys.storage.raft.server.http.HeadAsGetHandler;
import sys.storage.raft.server.http.HttpRoute;
import sys.storage.raft.server.http.RequestAuth;
import sys.storage.raft.server.http.RequestParser;
import sys.storage.raft.server.http.jetty.SpooledResponse;
import sys.storage.raft.server.http.page.ClusterFeed;
import sys.storage.raft.server.http.page.ClusterObservation;
import sys.storage.raft.server.http.page.Feed;
import sys.storage.raft.server.http.page.MemberFeed;
import sys.storage.raft.server.http.page.MemberObservation;
import sys.storage.raft.server.http.page.WebPage;

/**
 * Serves the cluster's web page. {@code GET /} returns the page to clients that accept HTML. {@code
 * GET /events} streams the page's data as server-sent events. With {@code ?alone=true}, the stream
 * covers only this member. The other members request that form to build their view of the cluster.
 */
final class WebPageRoutes {

  /**
   * The limit on open event streams. It counts both browsers and the other members, which subscribe
   * on behalf of their own viewers.
   */
  private static final int MAX_STREAMS = 64;

  /** How long a stream waits for an event before it sends a keep-alive, which peers watch for. */
  private static final long QUIET_MILLIS = 500;

  /** The pause between events. A viewer could not perceive faster updates. */
  private static final long PAUSE_MILLIS = 50;

  private final MemberFeed member;
  private final ClusterFeed cluster;
  private final UsageSurvey usage;
  private final Allowance streams = new Allowance(Limit.EVENT_STREAMS, MAX_STREAMS);
  private volatile boolean closed;

  /** Loads the page lazily, on the first request. */
  private static final class PageHolder {
    private static final WebPage PAGE =
        WebPage.of(
            "Raft cluster",
            WebPage.resources(WebPage.class, "begin.html", "login.html"),
            WebPage.resources(WebPage.class, "end.html", "usage.html"),
            WebPage.resources(WebPage.class, "member.js", "usage.js", "login.js"));
  }

  WebPageRoutes(MemberFeed member, ClusterFeed cluster, UsageSurvey usage) {
    this.usage = usage;
    this.member = member;
    this.cluster = cluster;
  }

  void addTo(RoutesConfig routes) {
    routes.get(HttpRoute.PAGE.path(), WebPageRoutes::page);
    routes.get(HttpRoute.EVENTS.path(), this::events);
    routes.get(HttpRoute.USAGE.path(), this::usage);
  }

  Allowance allowance() {
    return streams;
  }

  /** Ends all streams within a few seconds. */
  void close() {
    closed = true;
  }

  private static void page(Context ctx) {
    ctx.header("Vary", "Accept");
    if (!RequestParser.header(ctx, "Accept").orElse("").contains("text/html")) {

      throw new NotFoundResponse();
    }
    PageHolder.PAGE.headers().forEach(ctx::header);
    ctx.html(PageHolder.PAGE.html());
  }

  private void usage(Context ctx) throws IOException, InterruptedException {
    RequestAuth.of(ctx).requireRoot(ctx);
    RequestParser.checkParameters(ctx, "prefix");
    try {
      ByteString prefix = KeyText.parse(RequestParser.parameter(ctx, "prefix").orElse(""));
      ctx.header("Cache-Control", "no-store")
          .contentType("application/json")
          .result(
              Json.MAPPER.writeValueAsBytes(
                  usage.report(prefix, UsageReport.USUAL_ROWS, UsageReport.USUAL_SAMPLE)));
    } catch (IllegalArgumentException e) {
      throw ProblemException.badRequest(String.valueOf(e.getMessage()));
    } catch (EtcdFailure _) {
      throw ProblemException.compacted("too much was written during the count: try again");
    }
  }

  private void events(Context ctx) {
    RequestParser.checkParameters(ctx, "alone");
    boolean alone = RequestParser.flag("alone", RequestParser.parameter(ctx, "alone"));
    HeldStreams.hold(streams, ctx, () -> events(ctx, alone));
  }

  private void events(Context ctx, boolean alone) {
    try {
      OutputStream out = ServerSentEvents.begin(ctx);
      if (HeadAsGetHandler.isHead(ctx)) {
        return;
      }
      if (alone) {
        follow(ctx, out, member, MemberObservation::notices, MemberObservation::shown);
      } else {
        follow(
            ctx,
            out,
            cluster,
            ClusterObservation::notices,
            (it, mayRead) -> it.shown(RequestAuth.of(ctx).viewer(ctx), mayRead));
      }
    } catch (IOException e) {
      // The client disconnected, which is how a stream normally ends.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Streams a feed of status updates to the client. An update that carries a notice (a text about
   * something that happened) is always sent. Any other update is sent only if it is the latest. The
   * next updates are fetched only after the client has read the previous ones, so a slow client
   * misses intermediate updates.
   */
  private <T> void follow(
      Context ctx,
      OutputStream out,
      Feed<T> feed,
      Function<T, List<String>> notices,
      BiFunction<T, Predicate<Optional<ByteString>>, Object> shown)
      throws IOException, InterruptedException {
    SpooledResponse answer = SpooledResponse.of(ctx);
    Predicate<Optional<ByteString>> mayRead = RequestAuth.of(ctx).reader(ctx);
    try (Feed<T>.Reader reader = feed.read()) {
      while (!closed) {
        List<T> happened = reader.take(QUIET_MILLIS);
        for (int i = 0; i < happened.size(); i++) {
          T it = happened.get(i);
          if (i + 1 == happened.size() || !notices.apply(it).isEmpty()) {
            ServerSentEvents.write(
                out, ServerSentEvents.MESSAGE, Optional.empty(), shown.apply(it, mayRead));
          }
        }
        if (happened.isEmpty()) {
          ServerSentEvents.writeNothing(out);
        }
        out.flush();
        answer.awaitTaken();
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      }
    }
  }
}
