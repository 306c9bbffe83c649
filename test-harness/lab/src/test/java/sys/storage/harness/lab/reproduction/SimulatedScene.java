package sys.storage.harness.lab.reproduction;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import sys.storage.harness.simulation.script.Parser;
import sys.storage.harness.simulation.script.play.Audience;
import sys.storage.harness.simulation.script.play.Player;
import sys.storage.harness.simulation.script.play.World;
import sys.storage.harness.simulation.world.node.Machine;
import sys.storage.harness.simulation.world.node.Write;
import sys.storage.harness.simulation.world.timeline.Timeline;
import sys.storage.raft.core.Reply.ReadReady;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.message.Message;
import sys.storage.raft.engine.member.ProposalResult;

/** A scene on the simulator, which runs the real members and the real operator in virtual time. */
final class SimulatedScene implements Scene, AutoCloseable {

  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);
  private static final long POLL_NANOS = 1_000_000;

  private final Timeline clock = new Timeline();
  private final Player player;
  private final Map<Integer, Set<Integer>> cuts = new HashMap<>();
  private final Map<List<Integer>, Long> heard = new HashMap<>();
  private final Map<Integer, Set<Integer>> withoutEntries = new HashMap<>();
  private long entriesDropped;

  /** A simulated register holds a number, which is a position in this list. */
  private final List<Optional<String>> values = new ArrayList<>(List.of(Optional.empty()));

  SimulatedScene(String mode) {
    var setting = Parser.parse("operator 3\noption safety-mode " + mode).setting();
    player = new Player(setting, clock, Audience.NOBODY, _ -> {});
    player.world().cluster().intercept(this::send);
  }

  private void send(Message message, Consumer<Message> carry) {
    int from = ordinal(message.envelope().from());
    int to = ordinal(message.envelope().to());
    if (message instanceof Message.AppendRequest append
        && !append.entries().isEmpty()
        && withoutEntries.getOrDefault(from, Set.of()).contains(to)) {
      entriesDropped++;
    } else if (!isCut(from, to)) {
      heard.merge(List.of(to, from), 1L, Long::sum);
      carry.accept(message);
    }
  }

  private boolean isCut(int a, int b) {
    return cuts.getOrDefault(a, Set.of()).contains(b) || cuts.getOrDefault(b, Set.of()).contains(a);
  }

  private static int ordinal(MemberId member) {
    return Integer.parseInt(member.name().substring("demo-".length()));
  }

  private Machine machine(int member) {
    return player.world().cluster().machine(name(member));
  }

  private void perform(String steps) {
    Parser.parse("operator 3\n" + steps).steps().forEach(step -> player.perform(step, steps));
  }

  @Override
  public String name(int member) {
    return "demo-" + member;
  }

  @Override
  public void create() {
    perform("until settled within 60s\nuntil converged within 10s");
  }

  @Override
  public void transferLeadership(int from, int to) {
    perform("transfer %s at %s\nrun 100ms".formatted(name(to), name(from)));
  }

  @Override
  public Optional<Seen> look(int member) {
    // Real members compare their states over HTTP. The simulator does it with an invariant.
    List<String> differences =
        player.world().violated().contains(World.EQUAL_STATES)
            ? List.of("the state of a member differs")
            : List.of();
    return machine(member)
        .process()
        .map(process -> await(process.administration().maintenance().status(false)).orElseThrow())
        .map(status ->
            Seen.of(
                status,
                Stream.concat(status.violations().stream(), differences.stream()).toList()));
  }

  @Override
  public void cutAt(Set<Integer> left, Set<Integer> right) {
    left.forEach(member -> cuts.put(member, right));
  }

  @Override
  public Optional<String> openWay(Set<Integer> left, Set<Integer> right) {
    return left.stream()
        .filter(a -> !right.stream().allMatch(b -> isCut(a, b)))
        .findFirst()
        .map(a -> name(a) + " is not cut off");
  }

  @Override
  public long heard(int by, int from) {
    return heard.getOrDefault(List.of(by, from), 0L);
  }

  @Override
  public void dropEntries(int from, Set<Integer> to) {
    withoutEntries.put(from, to);
    entriesDropped = 0;
  }

  @Override
  public long entriesDropped(int from) {
    return entriesDropped;
  }

  @Override
  public void heal() {
    cuts.clear();
    withoutEntries.clear();
  }

  @Override
  public void scale(int replicas) {
    perform("scale " + replicas);
  }

  @Override
  public void wipe(int member) {
    perform("wipe " + name(member));
    cuts.remove(member);
    heard.keySet().removeIf(link -> link.getFirst() == member);
  }

  @Override
  public Reply put(int at, String key, String value) {
    int number = values.size();
    values.add(Optional.of(value));
    byte[] write = new Write(new UUID(0, at), number, register(key), number, 0).encode();
    var reply = new CompletableFuture<Reply>();
    machine(at)
        .serve(member ->
            member.propose(
                write,
                result ->
                    reply.complete(
                        result instanceof ProposalResult.Applied(long index, byte[] _)
                            ? new Reply.Written(index, number)
                            : new Reply.Unknown(result.toString()))));
    return await(reply).orElse(new Reply.Unknown("no response"));
  }

  @Override
  public void fill(int at, int writes) {
    for (int i = 0; i < writes; i++) {
      put(at, "other", "filler");
    }
  }

  @Override
  public Reply get(int at, String key) {
    var reply = new CompletableFuture<Reply>();
    machine(at)
        .serve(member ->
            member.read(
                false,
                result -> {
                  int number = (int) member.state().read(register(key));
                  reply.complete(
                      result instanceof ReadReady
                          ? new Reply.Read(values.get(number), number)
                          : new Reply.Refused(result.toString()));
                }));
    return await(reply).orElse(new Reply.Unknown("no response"));
  }

  private static int register(String key) {
    return key.equals(Schedule.KEY) ? 0 : 1;
  }

  private <T> Optional<T> await(CompletableFuture<T> result) {
    return within(REQUEST_TIMEOUT, result::isDone) ? Optional.of(result.join()) : Optional.empty();
  }

  @Override
  public boolean within(Duration limit, BooleanSupplier holds) {
    long end = clock.nowNanos() + limit.toNanos();
    while (!holds.getAsBoolean()) {
      if (clock.nowNanos() >= end) {
        return false;
      }
      clock.advanceTo(clock.nowNanos() + POLL_NANOS);
    }
    return true;
  }

  @Override
  public void close() {
    player.end();
  }
}
