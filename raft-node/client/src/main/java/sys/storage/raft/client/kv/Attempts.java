package sys.storage.raft.client.kv;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import sys.storage.raft.client.Exchange;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.stream.StreamClient;
import sys.storage.raft.client.stream.StreamReply;
import sys.storage.raft.client.stream.StreamRequest;

/**
 * Retries a request until it gets a final response or its deadline passes. Follows redirects to the
 * leader, and tries the other endpoints when a member does not respond. Tracks whether any attempt
 * may have taken effect. Thread-safe.
 *
 * <p>After no response or a status of 500 or above, the next attempt follows a pause of 20 to 250
 * ms. Any other error is final. After an error response or a redirect, a write keeps time for the
 * response to its last attempt, and can therefore end before its deadline. A write's outcome is
 * also unknown if one attempt got no response and the next was denied access.
 */
final class Attempts {

  private static final long FIRST_PAUSE_MILLIS = 20;
  private static final long LONGEST_PAUSE_MILLIS = 250;

  /** A retry with less time left would probably time out, and make a write's outcome unknown. */
  private static final long SHORTEST_ATTEMPT_NANOS = 50_000_000;

  /** How long redirects to an unreachable address are ignored. It is unlikely to recover soon. */
  private static final Duration OUT_OF_REACH = Duration.ofMinutes(1);

  /** How long the client lets members forward requests before it looks for the leader again. */
  private static final Duration FORWARDED = Duration.ofSeconds(10);

  /** A page holds up to 4 MiB plus one value. JSON escapes can make it six times as long. */
  private static final long MAX_ANSWER_BYTES = 32 << 20;

  private final HttpClient http;
  private final Streams streams;
  private final KvClientOptions options;

  /** The presumed leader. Races between threads are harmless, because this is only a hint. */
  private volatile URI preferred;

  /**
   * Leader addresses that the client could not connect to, each with the time of the failure. An
   * example is a host name that only members can resolve. One of the endpoints may be the same
   * member under a different address.
   */
  private final Map<URI, Long> outOfReachNanos = new ConcurrentHashMap<>();

  /**
   * Until this time, requests allow forwarding, because no endpoint is expected to be the leader
   * and the leader's own address is unreachable.
   */
  private volatile long forwardUntilNanos = System.nanoTime();

  Attempts(HttpClient http, Streams streams, KvClientOptions options) {
    this.http = http;
    this.streams = streams;
    this.options = options;
    this.preferred = options.endpoints().getFirst();
  }

  /** Converts a response to a value. */
  interface Reader<T> {

    /**
     * Parses a response body.
     *
     * @param body the body of a response with status 200
     * @throws IOException if the body is not valid for this API
     */
    T read(byte[] body) throws IOException;

    /** Returns the value that stands for a missing key, or empty if not-found is a refusal. */
    default Optional<T> absent() {
      return Optional.empty();
    }
  }

  /**
   * A request that can be sent to any member.
   *
   * @param streamed the stream form of the request, which is preferred to HTTP; empty if streams do
   *     not support the request
   */
  record Call<T>(
      String method,
      String pathAndQuery,
      List<String> headers,
      HttpRequest.BodyPublisher body,
      boolean changesState,
      Reader<T> reader,
      Optional<Streamed<T>> streamed) {}

  /**
   * The stream form of a request.
   *
   * @param request builds the request from the ID that the reply will carry
   * @param value extracts the result from the reply to an executed request; throws an {@link
   *     IllegalArgumentException} if the reply is malformed
   */
  record Streamed<T>(LongFunction<StreamRequest> request, Function<StreamReply, T> value) {}

  <T> Outcome<T> run(Call<T> call) {
    return run(call, System.nanoTime() + options.deadline().toNanos());
  }

  /**
   * Makes a single attempt on one member, which need not be the leader.
   *
   * @return the outcome, or empty if the member gave no final response
   */
  <T> Optional<Outcome<T>> once(URI node, Call<T> call, Duration limit) {
    return switch (attempt(node, call, false, limit)) {
      case AttemptResult.Done<T>(T value) -> Optional.of(new Outcome.Done<>(value));
      case AttemptResult.Refused<T>(Problem problem) ->
          isFinal(problem.status())
              ? Optional.of(new Outcome.Refused<>(problem))
              : Optional.empty();
      case AttemptResult.NotSent<T> unused -> Optional.empty();
      case AttemptResult.Lost<T> unused -> Optional.empty();
    };
  }

  /**
   * Retries a call until it has an outcome.
   *
   * @param deadlineNanos the deadline, as a value of {@link System#nanoTime}
   */
  <T> Outcome<T> run(Call<T> call, long deadlineNanos) {
    long pauseMillis = FIRST_PAUSE_MILLIS;
    boolean mayHaveTakenEffect = false;
    boolean forward = System.nanoTime() - forwardUntilNanos < 0;
    String lastReason = "no attempt was made";
    Optional<Problem> lastProblem = Optional.empty();
    int turn = 0;
    int followers = 0;
    long neededNanos = SHORTEST_ATTEMPT_NANOS;
    while (true) {
      long begunNanos = System.nanoTime();
      long leftNanos = deadlineNanos - begunNanos;
      // Check the time again, because a pause can last far longer than requested on a busy machine.
      if (leftNanos <= 0 || (lastProblem.isPresent() && leftNanos < neededNanos / 2)) {
        return ending(mayHaveTakenEffect, lastProblem, lastReason);
      }
      URI node = preferred;
      boolean pause = true;
      switch (attempt(node, call, forward, Duration.ofNanos(leftNanos))) {
        case AttemptResult.Done<T>(T value) -> {
          return new Outcome.Done<>(value);
        }
        case AttemptResult.Refused<T>(Problem problem) -> {
          if (isFinal(problem.status())) {
            return mayHaveTakenEffect && !appliesToEveryAttempt(problem.status())
                ? new Outcome.Unknown<>(
                    "an attempt got no answer, and its retry was refused: " + problem.detail())
                : new Outcome.Refused<>(problem);
          }
          lastProblem = Optional.of(problem);
          neededNanos = Math.max(reserveNanos(call), System.nanoTime() - begunNanos);
          lastReason = problem.detail();
          mayHaveTakenEffect |= call.changesState() && isDoubtful(problem);
          Optional<URI> leader = leader(problem);
          if (leader.isEmpty() || leader.get().equals(node)) {
            if (leader.isPresent() && problem.type().equals(Problem.NOT_LEADER)) {
              // Stale DNS has led the leader's name to a follower, and the connection stays there.
              streams.giveUp(node);
              forward |= mustForward(++followers);
            }
            leave(node, turn++);
          } else {
            pause = false;
            followers++;
            if (isOutOfReach(leader.get())) {
              leave(node, turn++);
              forward |= mustForward(followers);
            } else {
              turn = options.endpoints().indexOf(node) + 1;
              preferred = leader.get();
            }
          }
        }
        case AttemptResult.NotSent<T>(String reason) -> {
          lastReason = reason;
          if (!options.endpoints().contains(node)) {
            outOfReachNanos.put(node, System.nanoTime());
            forward |= mustForward(followers);
            pause = false;
          }
          leave(node, turn++);
        }
        case AttemptResult.Lost<T>(String reason) -> {
          lastReason = reason;
          mayHaveTakenEffect |= call.changesState();
          leave(node, turn++);
        }
      }
      if (pause) {
        long longestPauseMillis = (deadlineNanos - System.nanoTime() - neededNanos) / 1_000_000;
        if (longestPauseMillis <= 0) {
          return ending(mayHaveTakenEffect, lastProblem, lastReason);
        }
        if (!sleep(Math.min(pauseMillis, longestPauseMillis))) {
          return ending(mayHaveTakenEffect, lastProblem, "interrupted");
        }
        pauseMillis = Math.min(pauseMillis * 2, LONGEST_PAUSE_MILLIS);
      }
    }
  }

  /**
   * Returns the time to keep for the last retry after a refusal. With too little, one garbage
   * collection of the member would turn a refused write into one with an unknown outcome.
   */
  private long reserveNanos(Call<?> call) {
    long tenth = options.deadline().toNanos() / 10;
    return call.changesState()
        ? Math.max(SHORTEST_ATTEMPT_NANOS, Math.min(tenth, options.attemptTimeout().toNanos()))
        : SHORTEST_ATTEMPT_NANOS;
  }

  private <T> AttemptResult<T> attempt(URI node, Call<T> call, boolean forward, Duration left) {
    Duration limit = left.compareTo(options.attemptTimeout()) < 0 ? left : options.attemptTimeout();
    try {
      long endNanos = System.nanoTime() + limit.toNanos();
      Optional<StreamClient> stream = streamFor(node, call, forward, limit);
      if (stream.isEmpty()) {
        return exchange(node, call, forward, limit);
      }
      Streamed<T> streamed = call.streamed().orElseThrow();
      StreamReply reply = stream.get().ask(streamed.request(), limit);
      long leftNanos = endNanos - System.nanoTime();
      // Over HTTP, a member also forwards after its removal.
      return forward && lacksLeader(reply) && leftNanos > SHORTEST_ATTEMPT_NANOS
          ? exchange(node, call, true, Duration.ofNanos(leftNanos))
          : AttemptResult.of(node, reply, streamed);
    } catch (ConnectException | HttpConnectTimeoutException e) {
      return new AttemptResult.NotSent<>("cannot connect to " + node + ": " + e.getMessage());
    } catch (IOException e) {
      return new AttemptResult.Lost<>("no answer from " + node + ": " + e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new AttemptResult.Lost<>("interrupted while waiting for " + node);
    }
  }

  /** Returns the stream that can carry the call, or empty if the call must use HTTP. */
  private Optional<StreamClient> streamFor(URI node, Call<?> call, boolean forward, Duration limit)
      throws IOException, InterruptedException {
    return call.streamed().isEmpty() ? Optional.empty() : streams.to(node, forward, limit);
  }

  private static boolean lacksLeader(StreamReply reply) {
    return reply.status() == StreamReply.Status.NOT_LEADER
        || reply.status() == StreamReply.Status.NO_LEADER;
  }

  private <T> AttemptResult<T> exchange(URI node, Call<T> call, boolean forward, Duration limit)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(node + call.pathAndQuery()))
            .timeout(limit)
            .method(call.method(), call.body());
    if (!call.headers().isEmpty()) {
      request.headers(call.headers().toArray(String[]::new));
    }
    options.login().ifPresent(it -> request.header("Authorization", it.authorization()));
    if (!forward) {
      request.header(KvHeaders.NO_FORWARD, "true");
    }
    return AttemptResult.of(
        node, Exchange.send(http, request.build(), limit, MAX_ANSWER_BYTES), call.reader());
  }

  /** Returns the leader's address from the problem, if it is a valid URI with a host. */
  private static Optional<URI> leader(Problem problem) {
    try {
      return problem.leader().map(URI::create).filter(uri -> uri.getHost() != null);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns whether this call has been redirected at least once per endpoint, which suggests that
   * no endpoint is the leader. If so, later calls allow forwarding from their first attempt.
   */
  private boolean mustForward(int followers) {
    boolean must = followers >= options.endpoints().size();
    if (must) {
      forwardUntilNanos = System.nanoTime() + FORWARDED.toNanos();
    }
    return must;
  }

  private boolean isOutOfReach(URI leader) {
    Long since = outOfReachNanos.get(leader);
    return since != null && System.nanoTime() - since < OUT_OF_REACH.toNanos();
  }

  private static boolean isFinal(int status) {
    return status != 421 && status < 500;
  }

  /**
   * Whether a refusal shows that the earlier attempts had no effect either. An invalid request is
   * always invalid, and the session repeats the result of a condition. Permissions, in contrast,
   * can change between two attempts.
   */
  private static boolean appliesToEveryAttempt(int status) {
    return status == 400 || status == 404 || status == 412 || status == 413;
  }

  private static boolean isDoubtful(Problem problem) {
    return problem.type().equals(Problem.OUTCOME_UNKNOWN)
        || problem.type().equals(Problem.INTERNAL);
  }

  private static <T> Outcome<T> ending(
      boolean mayHaveTakenEffect, Optional<Problem> problem, String reason) {
    if (mayHaveTakenEffect) {
      return new Outcome.Unknown<>("deadline passed; last: " + reason);
    }
    return new Outcome.Refused<>(
        problem.orElseGet(
            () -> noLeader("no member could be reached before the deadline: " + reason)));
  }

  private static Problem noLeader(String detail) {
    return new Problem(
        Problem.NO_LEADER, "No leader", 503, detail, Optional.empty(), Optional.empty());
  }

  private void leave(URI node, int turn) {
    if (!preferred.equals(node)) {
      return; // Another thread has already switched to another member.
    }
    List<URI> endpoints = options.endpoints();
    int at = endpoints.indexOf(node);
    int following = at < 0 ? turn : at + 1;
    preferred = endpoints.get(following % endpoints.size());
  }

  private static boolean sleep(long millis) {
    try {
      Thread.sleep(millis);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
