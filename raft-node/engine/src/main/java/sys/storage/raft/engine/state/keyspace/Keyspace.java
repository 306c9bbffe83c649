package sys.storage.raft.engine.state.keyspace;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Function;
import sys.storage.raft.engine.state.auth.PermissionChecker;
import sys.storage.raft.engine.state.command.Formerly;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.keyspace.history.History;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.keyspace.history.HistoryRecord;
import sys.storage.raft.engine.state.keyspace.history.HistoryRetention;
import sys.storage.raft.engine.state.keyspace.history.KeySpans;
import sys.storage.raft.engine.state.keyspace.history.RetainedHistory;
import sys.storage.raft.engine.state.keyspace.quota.Amount;
import sys.storage.raft.engine.state.keyspace.quota.Quota;
import sys.storage.raft.engine.state.keyspace.quota.Quotas;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;

/**
 * The keys, their versions, and the history. Not thread-safe: {@code KeyValueState} holds the lock.
 *
 * <p>The records hold each key's newest version. The history holds the version that each change
 * replaced. A key's version at an older revision is therefore found in the key's first change after
 * that revision.
 */
public final class Keyspace implements AutoCloseable {

  /**
   * The most records or changes to examine in one slice. A slice is the part of a long read that is
   * done without releasing the lock, so it must be short.
   */
  private static final int SLICE_RECORDS = 512;

  /** Looking for a run of tombstones costs as much as reading a few records. */
  private static final int RECORDS_BETWEEN_SKIPS = 16;

  private static final int SLICE_BYTES = 256 << 10;

  private final KeyRecordStore records;
  private final History history;
  private final CountHistory countHistory;
  private final HistoryCompactor compactor;
  private final ContentHash hash;
  private final Leases leases;
  private long revision;
  private long size;
  private long puts;
  private PermissionChecker rights = PermissionChecker.OF_ALL;
  private Quotas quotas = Quotas.NONE;

  /** Creates an empty keyspace. */
  public Keyspace(HistoryLimits limits, HistoryRetention retention) {
    this(limits, retention, new History(0));
  }

  private Keyspace(HistoryLimits limits, HistoryRetention retention, History empty) {
    this(
        HistoryCompactor.Reach.from(0, limits),
        new RetainedHistory(empty, retention, RetainedHistory.Saved.from(0)),
        new KeyRecordStore(),
        empty,
        new ContentHash(),
        new Leases(),
        0,
        0);
  }

  /**
   * Creates a keyspace that takes ownership of existing data, such as that of a loaded snapshot.
   */
  public Keyspace(
      HistoryCompactor.Reach reach,
      RetainedHistory retained,
      KeyRecordStore records,
      History history,
      ContentHash hash,
      Leases leases,
      long revision,
      long size) {
    this.records = records;
    this.history = history;
    this.countHistory = new CountHistory(history);
    this.compactor = new HistoryCompactor(history, records, reach, retained);
    this.hash = hash;
    this.leases = leases;
    this.revision = revision;
    this.size = size;
  }

  /**
   * Applies the settings of a feature level entry.
   *
   * @return this keyspace, or a new one if revisions were skipped. In that case, this keyspace must
   *     no longer be used. A new object is returned so that an open {@code StateCapture} can detect
   *     that the history it needs has been discarded
   */
  public Keyspace goingOnBy(ReplicatedSettings rules) {
    if (Formerly.OWN_HISTORY_LIMITS.holdsAt(rules.level())) {
      return this;
    }
    compactor.setLimits(rules.history(), rules.level(), revision, dataBytes());
    return rules.usedRevisions() == 0 ? this : after(rules.lastSkipped(revision));
  }

  /**
   * Discards the history, and returns a keyspace that continues after the skipped revisions.
   *
   * @param last the last revision that another cluster may have used
   */
  private Keyspace after(long last) {
    compactor.forgetAll(revision);
    leases.silence().forget();
    history.pass(last);
    countHistory.close();
    HistoryCompactor.Reach passed = compactor.reach().skippedTo(last);
    RetainedHistory retained = compactor.retained().skippedTo(last);
    var following = new Keyspace(passed, retained, records, history, hash, leases, last, size);
    following.rights = rights;
    following.quotas = quotas;
    following.puts = puts;
    return following;
  }

  public long revision() {
    return revision;
  }

  /** The oldest revision that this member can read. */
  public long oldestRevision() {
    return compactor.oldest();
  }

  /** The oldest revision that a command may refer to, which is the same on all members. */
  public long oldestForAll() {
    return compactor.oldestForAll();
  }

  public HistoryCompactor compactor() {
    return compactor;
  }

  public long size() {
    return size;
  }

  /** The number of puts since the keys were loaded. It is no part of the replicated state. */
  public long puts() {
    return puts;
  }

  /** The permissions of callers. */
  public PermissionChecker rights() {
    return rights;
  }

  public void setRights(PermissionChecker changed) {
    rights = changed;
  }

  public Quotas quotas() {
    return quotas;
  }

  /** Replaces all quotas, which must be sorted by prefix. {@link QuotaCheck} enforces them. */
  public void setQuotas(List<Quota> limits) {
    quotas = quotas.replacedBy(limits, records::count);
  }

  /** Returns the length of a key and its value, or 0 if the key does not exist. */
  int bytesOf(Key key) {
    Iterator<KeyRecordStore.Entry> found = records.only(key);
    return found.hasNext() ? records.liveBytes(found.next()) : 0;
  }

  /** Returns the off-heap memory of keys, values and history. */
  public long memoryBytes() {
    return records.memoryBytes()
        + history.memoryBytes()
        + countHistory.memoryBytes()
        + leases.memoryBytes();
  }

  /** Returns the off-heap memory without that of the history. */
  public long dataBytes() {
    return memoryBytes() - history.memoryBytes();
  }

  /** The hash of the keys and the revision, which changes only with the revision. */
  public long keysHash() {
    return hash.at(revision);
  }

  public long hash() {
    return keysHash() + leases.hash() + rights.hash() + compactor.hash() + quotas.hash();
  }

  public Optional<KeyValue> get(Key key) {
    return records.get(key).flatMap(KeyRecord::live);
  }

  /**
   * Reads a key as of a revision.
   *
   * @param at from {@link #oldestRevision} to {@link #revision}
   */
  public Optional<KeyValue> get(Key key, long at) {
    return records.get(key).flatMap(found -> versionAt(key, found, at));
  }

  private Optional<KeyValue> versionAt(Key key, KeyRecord found, long at) {
    if (found.modRevision() <= at) {
      return found.live();
    }
    return history.at(history.firstChangeAfter(key, found.lastChange(), at)).before();
  }

  /**
   * Writes a key as part of the next revision, which {@link #commit} completes.
   *
   * @param lease the id of an existing lease, or 0 for none. The key is detached from any other
   *     lease
   * @return whether the key did not exist
   */
  public boolean put(Key key, Value value, long lease) {
    compactor.makeRoom(memoryBytes());
    OptionalInt block = records.find(key);
    Optional<KeyRecord> old = records.read(key, block);
    Optional<KeyValue> before = old.flatMap(KeyRecord::live);
    long next = revision + 1;
    var written =
        new KeyValue(
            key,
            value,
            before.map(KeyValue::createRevision).orElse(next),
            next,
            before.map(KeyValue::version).orElse(0L) + 1,
            lease);
    long formerLease = before.map(KeyValue::lease).orElse(Leases.NONE);
    if (formerLease != lease) {
      leases.detach(formerLease, key);
      leases.attach(lease, key);
    }
    long position = remember(key, old, false);
    records.put(key, block, new KeyRecord(next, position, Optional.of(written)));
    before.ifPresentOrElse(hash::remove, () -> size++);
    hash.add(written);
    quotas.count(key, before.isPresent() ? before.get().bytes() : 0, written.bytes());
    puts++;
    return before.isEmpty();
  }

  /**
   * Deletes a key as part of the next revision.
   *
   * @return whether the key existed; if not, nothing has changed
   */
  public boolean delete(Key key) {
    compactor.makeRoom(memoryBytes());
    OptionalInt block = records.find(key);
    return delete(key, block, records.read(key, block));
  }

  /**
   * Deletes a range as part of the next revision. A deletion for whose changes this member has no
   * room is {@linkplain History#omit omitted} from the history.
   *
   * @param deleted receives the former versions, in key order
   * @return the number of deleted keys
   */
  public long deleteRange(KeyRange range, Consumer<KeyValue> deleted) {
    long before = size;
    Optional<KeySpans> omitted =
        omissionUnless(
            range.onlyKey().isPresent()
                || History.bytesOfDeleting(amount(range)) <= roomForDeletion());
    Optional<Key> after = Optional.empty();
    do {
      Slice slice;
      if (omitted.isPresent()) {
        slice = scan(range, after, revision + 1, Integer.MAX_VALUE);
        slice.items().forEach(item -> erase(item, omitted.get()));
      } else {
        slice = deleteSlice(range, after);
      }
      slice.items().forEach(deleted);
      after = slice.resumeAfter();
    } while (after.isPresent());
    return finishDeletion(before, omitted);
  }

  /** Deletes the keys of a lease like those of a range, and returns their number. */
  public long deleteKeysOf(long lease) {
    long before = size;
    Optional<KeySpans> omitted = omissionUnless(fitsIntoHistory(lease));
    for (List<Key> keys = leases.keysOf(lease, SLICE_RECORDS);
        !keys.isEmpty();
        keys = leases.keysOf(lease, Optional.of(keys.getLast()), SLICE_RECORDS)) {
      for (Key key : keys) {
        omitted.ifPresentOrElse(spans -> erase(get(key).orElseThrow(), spans), () -> delete(key));
      }
    }
    return finishDeletion(before, omitted);
  }

  private boolean fitsIntoHistory(long lease) {
    long left = roomForDeletion();
    for (List<Key> keys = leases.keysOf(lease, SLICE_RECORDS);
        !keys.isEmpty() && left >= 0;
        keys = leases.keysOf(lease, Optional.of(keys.getLast()), SLICE_RECORDS)) {
      left -=
          History.bytesOfDeleting(
              new Amount(keys.size(), keys.stream().mapToLong(this::bytesOf).sum()));
    }
    return left >= 0;
  }

  private long roomForDeletion() {
    return compactor.roomForDeletion(revision + 1, memoryBytes());
  }

  private static Optional<KeySpans> omissionUnless(boolean fits) {
    return fits ? Optional.empty() : Optional.of(new KeySpans());
  }

  private long finishDeletion(long sizeBefore, Optional<KeySpans> omitted) {
    omitted.filter(_ -> size < sizeBefore).ifPresent(keys -> history.omit(revision + 1, keys));
    return sizeBefore - size;
  }

  /** Deletes a key without a change in the history, and so without a tombstone. */
  private void erase(KeyValue live, KeySpans omitted) {
    records.removeLive(live.key(), live.bytes());
    discount(live);
    omitted.add(live.key());
  }

  /** This is faster than {@link #delete} for each key, because no key is looked up again. */
  private Slice deleteSlice(KeyRange range, Optional<Key> after) {
    compactor.makeRoom(memoryBytes());
    // A tombstone replaces each record in its block, so the index and its iterator do not change.
    return scan(
        range,
        after,
        revision(),
        Integer.MAX_VALUE,
        entry -> {
          KeyRecord old = records.read(entry, Values.NEEDED);
          var _ = delete(entry.key(), OptionalInt.of(entry.block()), Optional.of(old));
          return old.live();
        });
  }

  private boolean delete(Key key, OptionalInt block, Optional<KeyRecord> old) {
    Optional<KeyValue> before = old.flatMap(KeyRecord::live);
    if (before.isEmpty()) {
      return false;
    }
    long position = remember(key, old, true);
    records.put(key, block, new KeyRecord(revision + 1, position, Optional.empty()));
    discount(before.get());
    return true;
  }

  private void discount(KeyValue deleted) {
    leases.detach(deleted.lease(), deleted.key());
    hash.remove(deleted);
    quotas.count(deleted.key(), deleted.bytes(), 0);
    size--;
  }

  private long remember(Key key, Optional<KeyRecord> old, boolean deletion) {
    long previous = old.map(KeyRecord::lastChange).orElse(HistoryRecord.NONE);
    Optional<KeyValue> before = old.flatMap(KeyRecord::live);
    long position =
        history.append(
            new HistoryRecord(revision + 1, HistoryRecord.NONE, previous, deletion, key, before));
    countHistory.update();
    return position;
  }

  /** Completes the next revision, which consists of the changes since the last commit. */
  public void commit() {
    revision++;
    compactor.advance(revision, dataBytes());
  }

  /**
   * The result of one step of a scan.
   *
   * @param resumeAfter the key after which the next slice begins; empty if the scan is complete
   */
  public record Slice(List<KeyValue> items, Optional<Key> resumeAfter) {}

  /**
   * Reads one slice of a range as of a revision, starting after the key {@code after}.
   *
   * @param limit the maximum number of items
   */
  public Slice scan(KeyRange range, Optional<Key> after, long at, int limit) {
    return scan(range, after, at, limit, Values.NEEDED);
  }

  public Slice scan(KeyRange range, Optional<Key> after, long at, int limit, Values values) {
    return scan(
        range, after, at, limit, entry -> versionAt(entry.key(), records.read(entry, values), at));
  }

  private Slice scan(
      KeyRange range,
      Optional<Key> after,
      long at,
      int limit,
      Function<KeyRecordStore.Entry, Optional<KeyValue>> visit) {
    var items = new ArrayList<KeyValue>();
    int looked = 0;
    int bytes = 0;
    Iterator<KeyRecordStore.Entry> entries = entriesFrom(range, after);
    while (entries.hasNext()) {
      KeyRecordStore.Entry entry = entries.next();
      Key key = entry.key();
      if (!range.endsBehind(key)) {
        return new Slice(items, Optional.empty());
      }
      Optional<KeyValue> found = visit.apply(entry);
      if (found.isPresent()) {
        items.add(found.get());
        bytes += key.bytes().length + found.get().value().bytes().length;
      }
      looked++;
      if (looked == SLICE_RECORDS || items.size() == limit || bytes >= SLICE_BYTES) {
        return new Slice(items, Optional.of(key));
      }
      if (found.isEmpty() && looked % RECORDS_BETWEEN_SKIPS == 0) {
        entries = records.skipDeleted(entries, key, at);
      }
    }
    return new Slice(items, Optional.empty());
  }

  /**
   * Counts the keys of a range as of a revision, without visiting them all.
   *
   * @param at the history must hold all changes after this revision
   */
  public long count(KeyRange range, long at) {
    return range.isEmpty() ? 0 : records.count(range).keys() - countHistory.growthAfter(at, range);
  }

  /** Returns the start of a range, or a later key of it after which only few keys follow. */
  public Key nearEnd(KeyRange range) {
    return records.nearEnd(range);
  }

  /** Returns the number and size of the keys that a range has now, without visiting them all. */
  public Amount amount(KeyRange range) {
    return range.isEmpty() ? Amount.ZERO : records.count(range);
  }

  /**
   * Returns the position of the first change since a revision for each changed key of a range.
   *
   * @param revision the history must hold its changes
   * @return empty if the range has more records than {@code most}, or if some may be gone
   */
  public Optional<List<Long>> firstChangesSince(long revision, KeyRange range, int most) {
    if (!compactor.hasTombstonesFrom(history.startOf(revision))
        || (range.onlyKey().isEmpty() && amount(range).keys() > most)) {
      return Optional.empty();
    }
    var positions = new ArrayList<Long>();
    Iterator<KeyRecordStore.Entry> entries = entriesFrom(range, Optional.empty());
    for (int looked = 0; entries.hasNext(); looked++) {
      KeyRecordStore.Entry entry = entries.next();
      if (!range.endsBehind(entry.key())) {
        break;
      }
      if (looked == most) {
        return Optional.empty();
      }
      records
          .lastChangeSince(revision, entry)
          .ifPresent(
              last -> positions.add(history.firstChangeAfter(entry.key(), last, revision - 1)));
    }
    return Optional.of(positions);
  }

  private Iterator<KeyRecordStore.Entry> entriesFrom(KeyRange range, Optional<Key> after) {
    if (after.isPresent() && range.from().map(p -> p.compareTo(after.get()) <= 0).orElse(true)) {
      return records.from(after.get(), false);
    }
    Optional<Key> only = range.onlyKey();
    if (only.isPresent()) {
      return records.only(only.get());
    }
    return range.from().map(first -> records.from(first, true)).orElseGet(records::all);
  }

  public Leases leases() {
    return leases;
  }

  public History history() {
    return history;
  }

  @Override
  public void close() {
    records.close();
    history.close();
    countHistory.close();
    leases.close();
  }
}
