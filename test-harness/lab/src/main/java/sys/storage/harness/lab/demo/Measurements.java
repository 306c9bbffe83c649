package sys.storage.harness.lab.demo;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.harness.patience.ProcessorUse;
import sys.storage.harness.testbed.figures.Window;

/** The script's measurements that the history does not contain. Only one thread may write. */
final class Measurements {

  private Optional<Window> ready = Optional.empty();
  private Optional<Window> load = Optional.empty();
  private Optional<Window> undisturbed = Optional.empty();
  private Optional<Window> leaderKill = Optional.empty();
  private final List<Window> scaleOuts = new ArrayList<>();
  private final List<Window> scaleIns = new ArrayList<>();
  private final Map<String, Long> residentBytes = new LinkedHashMap<>();
  private OptionalLong memoryLimitBytes = OptionalLong.empty();
  private Optional<ProcessorUse.Seen> processor = Optional.empty();
  private final List<Kill> kills = new ArrayList<>();
  private int clients;
  private long totalNanos;

  record Kill(String victim, long atNanos) {}

  void ready(Window window) {
    ready = Optional.of(window);
  }

  /** Records the period in which three warmed-up members ran without faults or scaling. */
  void undisturbed(Window window) {
    undisturbed = Optional.of(window);
  }

  void load(Window window) {
    load = Optional.of(window);
  }

  void leaderKill(Window window) {
    leaderKill = Optional.of(window);
  }

  /** Records that a process was killed, as "the leader" or "the operator". */
  void kill(String victim, long atNanos) {
    kills.add(new Kill(victim, atNanos));
  }

  List<Kill> kills() {
    return List.copyOf(kills);
  }

  void scaleOut(Window window) {
    scaleOuts.add(window);
  }

  void scaleIn(Window window) {
    scaleIns.add(window);
  }

  /** Keeps the highest value seen for each member. */
  void residentBytes(String node, long bytes) {
    residentBytes.merge(node, bytes, Math::max);
  }

  /** Records the memory limit that the RaftCluster sets for each member. */
  void memoryLimit(long bytes) {
    memoryLimitBytes = OptionalLong.of(bytes);
  }

  /** Records how much CPU time other processes used during the demo. */
  void processor(ProcessorUse.Seen seen) {
    processor = Optional.of(seen);
  }

  /** Records the number of clients. */
  void clients(int count) {
    clients = count;
  }

  void total(long nanos) {
    totalNanos = nanos;
  }

  Optional<Window> ready() {
    return ready;
  }

  Optional<Window> undisturbed() {
    return undisturbed;
  }

  Optional<Window> load() {
    return load;
  }

  Optional<Window> leaderKill() {
    return leaderKill;
  }

  List<Window> scaleOuts() {
    return List.copyOf(scaleOuts);
  }

  List<Window> scaleIns() {
    return List.copyOf(scaleIns);
  }

  Map<String, Long> residentBytes() {
    return Map.copyOf(residentBytes);
  }

  OptionalLong memoryLimitBytes() {
    return memoryLimitBytes;
  }

  Optional<ProcessorUse.Seen> processor() {
    return processor;
  }

  int clients() {
    return clients;
  }

  long totalNanos() {
    return totalNanos;
  }
}
