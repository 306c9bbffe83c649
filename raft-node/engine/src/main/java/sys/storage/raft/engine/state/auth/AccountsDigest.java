package sys.storage.raft.engine.state.auth;

import com.google.common.math.IntMath;
import com.google.common.primitives.Ints;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import sys.storage.raft.etcd.api.Permission;

/**
 * The size and the {@link Arrays#hashCode} of the encoded accounts. It is put together from one
 * piece per user and role, so a change encodes only what has changed. Immutable.
 */
public final class AccountsDigest {

  static final AccountsDigest NOTHING = new AccountsDigest(List.of(), List.of());

  /** The factor by which {@link Arrays#hashCode} multiplies for each byte. */
  private static final int BASE = 31;

  private final List<Entry> users;
  private final List<Entry> roles;
  private long bytes;
  private int hash = 1;

  /** Appending a piece turns a hash {@code h} into {@code h * factor + addend}. */
  private record Piece(int bytes, int factor, int addend) {

    static Piece of(byte[] encoded) {
      int factor = IntMath.pow(BASE, encoded.length);
      return new Piece(encoded.length, factor, Arrays.hashCode(encoded) - factor);
    }
  }

  private record Entry(String name, Object value, Piece piece) {}

  private AccountsDigest(List<Entry> users, List<Entry> roles) {
    this.users = users;
    this.roles = roles;
  }

  AccountsDigest after(
      byte[] head, SortedMap<String, User> newUsers, SortedMap<String, List<Permission>> newRoles) {
    var next =
        new AccountsDigest(
            entries(newUsers, users, AccountsCodec::user),
            entries(newRoles, roles, AccountsCodec::role));
    next.append(Piece.of(head));
    for (List<Entry> entries : List.of(next.users, next.roles)) {
      next.append(Piece.of(Ints.toByteArray(entries.size())));
      entries.forEach(entry -> next.append(entry.piece()));
    }
    return next;
  }

  /** Both sequences are sorted by name, so one pass finds the entries that are unchanged. */
  private static <V> List<Entry> entries(
      SortedMap<String, V> values, List<Entry> former, BiFunction<String, V, byte[]> encode) {
    var entries = new ArrayList<Entry>(values.size());
    int at = 0;
    for (Map.Entry<String, V> value : values.entrySet()) {
      String name = value.getKey();
      while (at < former.size() && former.get(at).name().compareTo(name) < 0) {
        at++;
      }
      boolean unchanged =
          at < former.size()
              && former.get(at).name().equals(name)
              && Objects.equals(former.get(at).value(), value.getValue());
      entries.add(
          unchanged
              ? former.get(at++)
              : new Entry(name, value.getValue(), Piece.of(encode.apply(name, value.getValue()))));
    }
    return entries;
  }

  private void append(Piece piece) {
    bytes += piece.bytes();
    hash = hash * piece.factor() + piece.addend();
  }

  public long bytes() {
    return bytes;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof AccountsDigest digest && bytes == digest.bytes && hash == digest.hash;
  }

  @Override
  public int hashCode() {
    return hash;
  }
}
