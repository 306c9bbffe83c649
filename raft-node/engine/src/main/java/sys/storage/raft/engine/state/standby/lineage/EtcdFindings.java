package sys.storage.raft.engine.state.standby.lineage;

import com.google.common.collect.Sets;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the leaders have found out about the followed etcd, and what a person has confirmed. It is
 * replicated, so that neither a restart nor an election forgets it.
 *
 * @param accountsGuarded whether an alarm of this cluster may have been active since the accounts
 *     were last found equal
 */
public record EtcdFindings(
    History history, boolean accountsGuarded, Set<Risk> acceptedRisks, Addresses addresses) {

  public static final EtcdFindings NONE =
      new EtcdFindings(History.UNMARKED, false, Set.of(), new Addresses(List.of(), false));

  private static final int SAME = 0;
  private static final int OTHER = 1;
  private static final int REPLACEABLE = 2;

  /** Whether etcd still has the history from which the copy came. */
  public sealed interface History permits SameHistory, OtherHistory, Replaceable {
    History UNMARKED = new SameHistory(0, Long.MIN_VALUE);
  }

  /**
   * Two numbers that never fall within one history of etcd.
   *
   * @param term etcd's Raft term
   * @param indexLead how far etcd's Raft index is ahead of its revision. Each revision takes a log
   *     entry, whereas a restore keeps the revision and starts a new log
   */
  public record SameHistory(long term, long indexLead) implements History {}

  /** The copy stays as it is, until a person decides. */
  public record OtherHistory(String evidence) implements History {}

  /** A person has decided that etcd's next snapshot replaces the copy. */
  public record Replaceable() implements History {}

  /** The ways in which a switch can go wrong on an older etcd. The names are part of the format. */
  public enum Risk {
    /** The alarm turns off the permission checks for changes of accounts. */
    OPEN_ACCOUNTS,
    /** An alarm for the quota may let deletions through. */
    LOST_DELETIONS,
    /** etcd does not show whether a password has changed. */
    UNKNOWN_PASSWORDS,
    /** The release and the quota of a member are not known. */
    UNCHECKED_MEMBER,
    /** etcd has keys of its v2 API, which are not copied. */
    V2_KEYS
  }

  /**
   * The URLs at which a refused connection shows that a member of etcd has stopped. Only that
   * member advertises the URL, and it has answered there.
   *
   * @param complete whether each member has one
   */
  public record Addresses(List<String> urls, boolean complete) {
    public Addresses {
      urls = List.copyOf(urls);
    }
  }

  public EtcdFindings {
    acceptedRisks = Sets.immutableEnumSet(acceptedRisks);
  }

  public EtcdFindings with(History next) {
    return new EtcdFindings(next, accountsGuarded, acceptedRisks, addresses);
  }

  public EtcdFindings with(Addresses next) {
    return new EtcdFindings(history, accountsGuarded, acceptedRisks, next);
  }

  public EtcdFindings withAccountsGuarded(boolean guarded) {
    return new EtcdFindings(history, guarded, acceptedRisks, addresses);
  }

  public EtcdFindings withAccepted(Set<Risk> risks) {
    return new EtcdFindings(history, accountsGuarded, risks, addresses);
  }

  /** Whether a snapshot may replace the copy, including its accounts. */
  public boolean allowsSnapshot() {
    return !accountsGuarded && !(history instanceof OtherHistory);
  }

  /** A person's permission to replace the copy holds for one snapshot. */
  public EtcdFindings afterSnapshot() {
    return history instanceof Replaceable ? with(History.UNMARKED) : this;
  }

  /** Writes the fields in order. The history begins with a byte for its kind. */
  public void writeTo(DataOutput out) throws IOException {
    switch (history) {
      case SameHistory(long term, long indexLead) -> {
        out.writeByte(SAME);
        out.writeLong(term);
        out.writeLong(indexLead);
      }
      case OtherHistory(String evidence) -> {
        out.writeByte(OTHER);
        out.writeUTF(evidence);
      }
      case Replaceable _ -> out.writeByte(REPLACEABLE);
    }
    out.writeBoolean(accountsGuarded);
    TextLists.write(acceptedRisks.stream().map(Risk::name).toList(), out);
    TextLists.write(addresses.urls, out);
    out.writeBoolean(addresses.complete);
  }

  /** Reads what {@link #writeTo} wrote. */
  public static EtcdFindings readFrom(DataInput in) throws IOException {
    int kind = in.readUnsignedByte();
    History history =
        switch (kind) {
          case SAME -> new SameHistory(in.readLong(), in.readLong());
          case OTHER -> new OtherHistory(in.readUTF());
          case REPLACEABLE -> new Replaceable();
          default -> throw new IOException("etcd's history has the unknown kind " + kind);
        };
    return new EtcdFindings(
        history,
        in.readBoolean(),
        readRisks(in),
        new Addresses(TextLists.read(in), in.readBoolean()));
  }

  private static Set<Risk> readRisks(DataInput in) throws IOException {
    List<String> names = TextLists.read(in);
    try {
      return names.stream().map(Risk::valueOf).collect(Collectors.toSet());
    } catch (IllegalArgumentException e) {
      throw new IOException("one of the accepted risks is unknown: " + names, e);
    }
  }
}
