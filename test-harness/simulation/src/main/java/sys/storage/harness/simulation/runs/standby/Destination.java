package sys.storage.harness.simulation.runs.standby;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.backup.store.StoreException;

/**
 * A store for backups, in memory. A call may fail before or after it has taken effect. It may also
 * be refused, because the file is locked or in cold storage.
 */
final class Destination implements BackupStore {

  private final Draws draws;
  private final Observer observer;
  private final SortedMap<String, byte[]> files = new TreeMap<>();
  private final Map<String, Instant> written = new HashMap<>();
  private final InstantSource clock;
  private Duration lock = Duration.ZERO;
  private Instant coldBefore = Instant.MIN;
  private boolean isCold = true;
  private double faultRate;
  private Runnable meanwhile = () -> {};

  /** Sees each file that is stored. */
  @FunctionalInterface
  interface Observer {
    void stored(String name, byte[] content);
  }

  Destination(Draws draws, InstantSource clock, Observer observer) {
    this.draws = draws;
    this.clock = clock;
    this.observer = observer;
  }

  /**
   * Sets the conditions for the following calls.
   *
   * @param concurrent what another process does between two calls
   */
  void behave(double faults, Runnable concurrent) {
    faultRate = faults;
    meanwhile = concurrent;
  }

  /** Refuses to overwrite or delete a file that is younger than this. */
  void lockFor(Duration age) {
    lock = age;
  }

  /** Refuses to read the files that were written before this time. */
  void freeze(Instant before) {
    coldBefore = before;
  }

  /** Runs a check for which the user has fetched all files from cold storage. */
  void thawedFor(Runnable check) {
    isCold = false;
    check.run();
    isCold = true;
  }

  Set<String> names() {
    return files.keySet();
  }

  private Instant writtenAt(String name) {
    return Objects.requireNonNull(written.get(name));
  }

  private void requireUnlocked(String name) throws StoreException {
    if (has(name) && clock.instant().isBefore(writtenAt(name).plus(lock))) {
      throw new StoreException(StoreException.Kind.REFUSED, name + " is locked", new IOException());
    }
  }

  /** Truncates, changes or deletes a random file. */
  void damageOne() {
    if (files.isEmpty()) {
      return;
    }
    String name = draws.pick(List.copyOf(files.keySet()));
    byte[] content = Objects.requireNonNull(files.get(name));
    int at = draws.below(Math.max(1, content.length));
    if (draws.chance(0.3)) {
      files.remove(name);
    } else if (draws.chance(0.5) || name.endsWith(".json") || content.length == 0) {
      files.put(name, Arrays.copyOf(content, Math.min(at, content.length)));
    } else {
      content[at]++;
    }
  }

  boolean has(String name) {
    return files.containsKey(name);
  }

  private void call() throws StoreException {
    meanwhile.run();
    if (draws.chance(faultRate)) {
      throw new StoreException(
          StoreException.Kind.BUSY, "the store does not answer", new IOException());
    }
  }

  @Override
  public Upload create(String name) {
    var content = new ByteArrayOutputStream();
    return new Upload() {
      @Override
      public void write(byte[] bytes) {
        content.writeBytes(bytes);
      }

      @Override
      public void finish() throws StoreException {
        call();
        requireUnlocked(name);
        files.put(name, content.toByteArray());
        written.put(name, clock.instant());
        observer.stored(name, content.toByteArray());
        call();
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public OptionalLong size(String name) throws StoreException {
    call();
    byte[] content = files.get(name);
    return content == null ? OptionalLong.empty() : OptionalLong.of(content.length);
  }

  @Override
  public byte[] read(String name, long offset, int length) throws StoreException {
    call();
    byte[] content = files.get(name);
    if (content == null) {
      throw new StoreException(
          StoreException.Kind.MISSING, name + " does not exist", new NoSuchFileException(name));
    }
    if (isCold && writtenAt(name).isBefore(coldBefore)) {
      throw new StoreException(StoreException.Kind.REFUSED, name + " is cold", new IOException());
    }
    int from = (int) Math.min(offset, content.length);
    return Arrays.copyOfRange(content, from, Math.min(content.length, from + length));
  }

  @Override
  public SortedMap<String, Listed> files(String directory) throws StoreException {
    call();
    var found = new TreeMap<String, Listed>();
    files
        .subMap(directory + "/", directory + "0")
        .forEach((name, content) -> found.put(name, new Listed(content.length, writtenAt(name))));
    return found;
  }

  @Override
  public SortedSet<String> folders() throws StoreException {
    call();
    return files.keySet().stream()
        .map(name -> name.split("/", 2)[0])
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Override
  public void delete(String name) throws StoreException {
    call();
    requireUnlocked(name);
    files.remove(name);
    call();
  }

  @Override
  public String describe() {
    return "the destination";
  }

  @Override
  public void close() {}
}
