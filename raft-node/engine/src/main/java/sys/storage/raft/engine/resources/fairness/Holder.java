package sys.storage.raft.engine.resources.fairness;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * Who holds a part of a limit: a user, or an address where there is no login. Root counts as one
 * holder for each address, so that an application with that role cannot lock out an administrator.
 */
public record Holder(String user, String address, boolean root) {

  /** Holds what predates the holders, and what members and the operator take on internal ports. */
  public static final Holder NOBODY = new Holder("", "", false);

  /** The name of a RaftUser fits, whereas etcd's API allows names of any length. */
  private static final int MAX_NAME_LENGTH = 253;

  private static final Interner<Holder> STORED = Interners.newWeakInterner();

  public Holder {
    user = user.substring(0, Math.min(user.length(), MAX_NAME_LENGTH));
    address = address.substring(0, Math.min(address.length(), MAX_NAME_LENGTH));
  }

  public static Holder ofUser(String name) {
    return new Holder(name, "", false);
  }

  public static Holder ofAddress(String address) {
    return new Holder("", address, false);
  }

  /** Returns the holder of {@code usage} and similar calls, which must work on a full member. */
  public static Holder ofAdministrator(String address) {
    return new Holder("", address, true);
  }

  /** Whether more is known of this holder than an address. */
  public boolean isIdentified() {
    return root || !user.isEmpty();
  }

  /** Returns an equal object that all leases and sessions of this holder can share. */
  public Holder interned() {
    return STORED.intern(this);
  }

  /** Names the holder in messages and metrics, without control characters. */
  public String text() {
    if (user.isEmpty()) {
      return address.isEmpty() ? "unknown" : (root ? "administrator at " : "address ") + address;
    }
    return "user " + user.replaceAll("\\p{C}", "?") + (address.isEmpty() ? "" : " at " + address);
  }

  /** Returns a hash that is the same on all members, which a record's own does not promise. */
  public long stableHash() {
    return ((long) user.hashCode() << Integer.SIZE) + 2L * address.hashCode() + (root ? 1 : 0);
  }

  public void writeTo(DataOutput out) throws IOException {
    out.writeUTF(user);
    out.writeUTF(address);
    out.writeBoolean(root);
  }

  public static Holder readFrom(DataInput in) throws IOException {
    return new Holder(in.readUTF(), in.readUTF(), in.readBoolean()).interned();
  }
}
