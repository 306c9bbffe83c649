package sys.storage.harness.lab.members.overload;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Everything that a seed decides. The seed repeats the requests, but not the order in which they
 * meet in a member.
 *
 * @param users whether authentication is enabled, which it is for even seeds
 * @param crowds the clients that send requests for the whole length
 * @param singles one request of every type, so that each seed tries them all
 * @param wipe whether one request deletes all data near the end
 */
record Mix(
    long seed,
    DataSet data,
    boolean tls,
    boolean users,
    Duration length,
    List<Crowd> crowds,
    List<Single> singles,
    Optional<Pause> pause,
    boolean wipe) {

  private static final List<DataSet> DATA =
      List.of(
          new DataSet("d/", 500_000, 8),
          new DataSet("d/", 150_000, 8),
          new DataSet("d/", 15_000, 1_000),
          new DataSet("d/", 100, 100_000),
          new DataSet("d/", 600, 100_000),
          new DataSet("d/", 12, DataSet.LARGE_VALUE_BYTES));

  private static final Duration SHORT = Duration.ofSeconds(12);

  /** Long enough for a member to cut stalled readers off, and to take a snapshot. */
  private static final Duration LONG = Duration.ofSeconds(45);

  /** Clients that all send the same requests, so that the hard ones arrive together. */
  record Crowd(RequestType type, Role target, int clients, Client.Manner manner, long seed) {
    @Override
    public String toString() {
      String streams =
          type.name().startsWith("gRPC")
              ? " (streams: %d, window: %s)".formatted(manner.streams(), manner.window())
              : "";
      String deadline =
          manner.deadline().map(it -> " with a deadline of " + it.toMillis() + " ms").orElse("");
      return "%d %s clients%s of %s at the %s%s"
          .formatted(clients, manner.pace(), streams, type.name(), target, deadline);
    }
  }

  /** One request, at a moment counted from the start of the load. */
  record Single(RequestType type, Role target, Duration at, long seed) {}

  /** SIGSTOP, at a moment counted from the start of the load. */
  record Pause(Role member, Duration at, Duration length) {}

  static Mix of(long seed, List<RequestType> types) {
    // Random's first draws hardly differ between neighbouring seeds.
    var random = new Random(new SplittableRandom(seed).nextLong());
    DataSet data = any(DATA, random);
    boolean tls = random.nextInt(3) == 0;
    Duration length = random.nextInt(6) == 0 ? LONG : SHORT;
    var pause =
        new Pause(
            any(List.of(Role.FOLLOWER, Role.REPLICA), random),
            Duration.ofMillis(random.nextInt(200, 3_000)),
            Duration.ofSeconds(random.nextInt(2, 7)));
    boolean pauses = random.nextBoolean();
    boolean wipe = random.nextBoolean();
    var crowds =
        new ArrayList<>(
            Stream.generate(() -> crowd(types, random)).limit(random.nextInt(2, 5)).toList());
    List<Single> singles =
        types.stream()
            .map(type ->
                new Single(
                    type,
                    any(List.of(Role.values()), random),
                    Duration.ofMillis(random.nextLong(length.toMillis() / 2)),
                    random.nextLong()))
            .toList();
    List<RequestType> heavyCalls =
        types.stream()
            .filter(type -> type.name().startsWith("gRPC") && type.weight() >= RequestType.HEAVY)
            .toList();
    crowds.add(impatient(any(heavyCalls, random), 1, random));
    boolean users = seed % 2 == 0;
    if (users) {
      crowds.add(impatient(Users.OLD_PASSWORD, 100, random));
      crowds.add(impatient(Users.GUESS, 100, random));
      crowds.add(new Crowd(Users.UNKNOWN_USER, Role.FOLLOWER, 2, Client.Manner.PLAIN, seed));
    }
    return new Mix(
        seed,
        data,
        tls,
        users,
        length,
        crowds,
        singles,
        pauses ? Optional.of(pause) : Optional.empty(),
        wipe);
  }

  Mix withSingles(List<RequestType> types) {
    var all = new ArrayList<>(singles);
    types.forEach(type -> all.add(new Single(type, Role.FOLLOWER, length.dividedBy(4), seed)));
    return new Mix(seed, data, tls, users, length, crowds, all, pause, wipe);
  }

  private static Crowd crowd(List<RequestType> types, Random random) {
    List<RequestType> weighted =
        types.stream().flatMap(type -> Collections.nCopies(type.weight(), type).stream()).toList();
    RequestType type = any(weighted, random);
    Role target = any(List.of(Role.LEADER, Role.FOLLOWER, Role.REPLICA), random);
    int clients = any(List.of(3, 10, 25, 40), random);
    var manner =
        new Client.Manner(
            any(List.of(Pace.Reader.values()), random),
            any(List.of(GrpcConnection.Window.SMALL, GrpcConnection.Window.HUGE), random),
            clients <= 10 ? any(List.of(1, 4, 12), random) : 1);
    return new Crowd(type, target, clients, manner, random.nextLong());
  }

  private static Crowd impatient(RequestType type, int streams, Random random) {
    var deadline = Optional.of(Duration.ofMillis(random.nextInt(20, 200)));
    var manner = new Client.Manner(Pace.Reader.FAST, GrpcConnection.Window.HUGE, streams, deadline);
    return new Crowd(type, any(List.of(Role.values()), random), 2, manner, random.nextLong());
  }

  private static <T> T any(List<T> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }

  @Override
  public String toString() {
    var parts =
        new ArrayList<>(
            List.of(
                data.toString(),
                tls ? "TLS" : "no TLS",
                users ? "users" : "no users",
                length.toSeconds() + " s"));
    crowds.forEach(crowd -> parts.add(crowd.toString()));
    parts.add("%d types once each".formatted(singles.size()));
    pause.ifPresent(
        it -> parts.add("the %s pauses for %d s".formatted(it.member(), it.length().toSeconds())));
    if (wipe) {
      parts.add("all data is deleted");
    }
    return "seed %d: %s".formatted(seed, String.join("; ", parts));
  }
}
