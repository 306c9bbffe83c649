package sys.storage.raft.tools.past;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Preconditions;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.settings.UserText;
import sys.storage.raft.engine.admin.inspection.Moment;
import sys.storage.raft.engine.state.command.KeyText;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.etcd.api.KeyChange;
import sys.storage.raft.etcd.api.KeyValue;

/**
 * Single changes that are to be undone. Each key returns to what it was before the first of them,
 * unless a change that was not chosen has followed.
 */
public final class ChosenChanges {

  private final NavigableMap<ByteString, OfKey> keys =
      new TreeMap<>(ByteString.unsignedLexicographicalComparator());
  private long first = Long.MAX_VALUE;

  private static final class OfKey {
    /** The chosen revisions that the history has not confirmed yet. */
    private final NavigableSet<Long> revisions = new TreeSet<>();

    /** The last change before the chosen ones, if it is later than {@link #moment}. */
    private Optional<KeyChange> before = Optional.empty();

    /** The latest chosen revision that the history has confirmed, or 0. */
    private long seen;

    private boolean changedByOthers;
  }

  private ChosenChanges() {}

  /**
   * Reads the output of {@code changes --json}.
   *
   * @throws IllegalArgumentException with advice for the user
   */
  public static ChosenChanges read(Stream<String> lines) {
    var chosen = new ChosenChanges();
    var number = new AtomicLong();
    lines.forEachOrdered(line ->
        chosen.addLine(number.incrementAndGet(), UserText.checked("the list of changes", line)));
    return chosen.requireAny("the list has no changes: check what raft-node changes --json prints");
  }

  private void addLine(long number, String line) {
    if (line.isBlank()) {
      return;
    }
    try {
      JsonNode change = Json.MAPPER.readTree(line);
      ByteString key = KeyText.parse(change.path("key").asText());
      long revision = change.path("revision").asLong();
      if (!key.isEmpty() && revision > EtcdRevisions.FIRST) {
        add(key, revision);
        return;
      }
    } catch (JsonProcessingException _) {
      // The error below says what is expected.
    }
    throw new IllegalArgumentException(
        "line %d is no change with a key and a revision: pass whole lines of raft-node changes --json"
            .formatted(number));
  }

  /** Chooses all changes of some revisions. */
  public static ChosenChanges of(Revisions revisions, Past past)
      throws IOException, InterruptedException {
    var chosen = new ChosenChanges();
    past.replay(
        ByteString.EMPTY,
        revisions.first() - 1,
        revisions.last(),
        change -> {
          if (revisions.contains(change.getRevision())) {
            chosen.add(change.getKey(), change.getRevision());
          }
        });
    return chosen.requireAny("no key was changed at these revisions");
  }

  private void add(ByteString key, long revision) {
    // A copy frees the page that the key came from.
    keys.computeIfAbsent(ByteString.copyFrom(key.toByteArray()), _ -> new OfKey())
        .revisions
        .add(revision);
    first = Math.min(first, revision);
  }

  private ChosenChanges requireAny(String otherwise) {
    Preconditions.checkArgument(!keys.isEmpty(), "%s", otherwise);
    return this;
  }

  public KeySelection selection() {
    return KeySelection.of(List.of(), keys.keySet());
  }

  /** Returns the moment before the first change. */
  public Moment moment() {
    return new Moment.Revision(first - 1);
  }

  /** Finds the other changes of the keys, up to a revision. Call this once. */
  void follow(Past past, long present) throws IOException, InterruptedException {
    past.replay(commonPrefix(), first - 1, present, this::see);
    for (Map.Entry<ByteString, OfKey> key : keys.entrySet()) {
      if (!key.getValue().revisions.isEmpty()) {
        throw new IOException(
            "this cluster did not change %s at revision %d: the list is from another cluster, or from before a rollback"
                .formatted(KeyText.of(key.getKey()), key.getValue().revisions.first()));
      }
    }
  }

  private ByteString commonPrefix() {
    ByteString low = keys.firstKey();
    int differs = Arrays.mismatch(low.toByteArray(), keys.lastKey().toByteArray());
    return differs < 0 ? low : low.substring(0, differs);
  }

  private void see(KeyChange change) {
    OfKey key = keys.get(change.getKey());
    if (key == null) {
      return;
    }
    // One transaction can change a key twice, so the second time counts as chosen too.
    if (key.revisions.remove(change.getRevision()) || key.seen == change.getRevision()) {
      key.seen = change.getRevision();
    } else if (key.seen > 0) {
      key.changedByOthers = true;
    } else {
      key.before = Optional.of(change);
    }
  }

  /** Returns a key as it was before its first chosen change, given its version at the moment. */
  Optional<KeyValue> before(ByteString key, Optional<KeyValue> atMoment) {
    Optional<KeyChange> change = Objects.requireNonNull(keys.get(key)).before;
    if (change.isEmpty()) {
      return atMoment;
    }
    return change
        .filter(
            it -> it.getKind() == KeyChange.Kind.CREATED || it.getKind() == KeyChange.Kind.UPDATED)
        .map(it ->
            KeyValue.newBuilder()
                .setKey(key)
                .setValue(it.getValue())
                .setLease(it.getLease())
                .build());
  }

  boolean isChangedByOthers(ByteString key) {
    return Objects.requireNonNull(keys.get(key)).changedByOthers;
  }
}
