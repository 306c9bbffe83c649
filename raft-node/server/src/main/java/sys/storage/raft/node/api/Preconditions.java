package sys.storage.raft.node.api;

import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sys.storage.raft.node.http.ProblemException;
import sys.storage.raft.node.state.KeyValueState;
import sys.storage.raft.node.state.command.Condition;
import sys.storage.raft.node.state.command.Key;
import sys.storage.raft.node.state.command.KeyValue;

/**
 * The conditional headers of RFC 9110 (13.1) for one key, whose entity tag is the revision that
 * wrote it.
 */
record Preconditions(Optional<Tags> match, Optional<Tags> noneMatch) {

  static final String IF_MATCH = "If-Match";
  static final String IF_NONE_MATCH = "If-None-Match";

  /** An entity tag, or a revision without quotes. */
  private static final Pattern ELEMENT =
      Pattern.compile("(W/)?\"([\\x21\\x23-\\x7E\\x80-\\uFFFF]*)\"|(\\d+)");

  private static final Pattern SEPARATOR = Pattern.compile("[ \\t]*(?:,[ \\t]*)+|[ \\t]*$");

  private static final Pattern REVISION = Pattern.compile("[1-9]\\d{0,17}");

  /** No key has it: a condition with it never holds. */
  private static final long NO_REVISION = Long.MAX_VALUE;

  /**
   * What a header lists. Tags that are no revision are none of this store's, and are left out.
   *
   * @param any {@code *}
   * @param revisions of strong and of weak tags
   * @param strong of strong tags alone
   */
  record Tags(boolean any, SortedSet<Long> revisions, SortedSet<Long> strong) {}

  /**
   * @throws ProblemException 400 when a header is not what RFC 9110 knows
   */
  static Preconditions of(Context ctx) {
    return new Preconditions(tags(ctx, IF_MATCH), tags(ctx, IF_NONE_MATCH));
  }

  private static Optional<Tags> tags(Context ctx, String header) {
    return RequestText.listHeader(ctx, header).map(text -> parse(header, text));
  }

  static Tags parse(String header, String text) {
    var revisions = new TreeSet<Long>();
    var strong = new TreeSet<Long>();
    if (text.equals("*")) {
      return new Tags(true, revisions, strong);
    }
    Matcher element = ELEMENT.matcher(text);
    Matcher separator = SEPARATOR.matcher(text);
    int at = separator.lookingAt() ? separator.end() : 0;
    if (at == text.length()) {
      throw malformed(header, text);
    }
    while (at < text.length()) {
      if (!element.region(at, text.length()).lookingAt()
          || !separator.region(element.end(), text.length()).lookingAt()) {
        throw malformed(header, text);
      }
      revision(element)
          .ifPresent(
              revision -> {
                revisions.add(revision);
                if (element.group(1) == null) {
                  strong.add(revision);
                }
              });
      at = separator.end();
    }
    return new Tags(false, revisions, strong);
  }

  private static OptionalLong revision(Matcher element) {
    String bare = element.group(3);
    String text = bare == null ? element.group(2) : bare;
    return REVISION.matcher(text).matches() || "0".equals(bare)
        ? OptionalLong.of(Long.parseLong(text))
        : OptionalLong.empty();
  }

  private static ProblemException malformed(String header, String text) {
    return ProblemException.badRequest(
        "%s is '%s', but must be * or a list of entity tags, for example \"7\" for revision 7"
            .formatted(header, text));
  }

  /**
   * What must hold when a write is executed. It is the state that decides, also when the write is
   * repeated: so a condition that cannot hold goes there as well.
   *
   * @param store makes sure that the state is the newest
   * @param state of this member
   */
  List<Condition> ofWrite(StoreCalls store, KeyValueState state, Key key) throws NotLeaderHere {
    var conditions = new ArrayList<Condition>();
    if (match.isPresent()) {
      conditions.add(matching(match.get(), store, state, key));
    }
    if (noneMatch.isPresent()) {
      if (noneMatch.get().any()) {
        conditions.add(new Condition.Absent(key));
      } else if (!noneMatch.get().revisions().isEmpty()
          && noneMatch.get().revisions().contains(revisionNow(store, state, key))) {
        // A revision never comes back: a key that has another one now needs no condition.
        conditions.add(new Condition.Absent(key));
      }
    }
    return conditions;
  }

  private static Condition matching(Tags tags, StoreCalls store, KeyValueState state, Key key)
      throws NotLeaderHere {
    if (tags.any()) {
      return new Condition.Exists(key);
    }
    if (tags.strong().isEmpty()) {
      return new Condition.ModRevisionIs(key, NO_REVISION);
    }
    long revision = tags.strong().last();
    if (tags.strong().size() > 1) {
      long now = revisionNow(store, state, key);
      revision = tags.strong().contains(now) ? now : revision;
    }
    return new Condition.ModRevisionIs(key, revision);
  }

  private static long revisionNow(StoreCalls store, KeyValueState state, Key key)
      throws NotLeaderHere {
    store.awaitReadable(false);
    return state.get(key).value().map(KeyValue::modRevision).orElse(0L);
  }

  /**
   * Whether a read may tell what it found.
   *
   * @return false when the client has it already: 304
   * @throws ProblemException 412 when {@code If-Match} does not hold
   */
  boolean allowRead(KeyValue found) {
    long revision = found.modRevision();
    if (match.isPresent() && !match.get().any() && !match.get().strong().contains(revision)) {
      throw ProblemException.preconditionFailed(
          "key '%s' has revision %d, which does not match %s"
              .formatted(found.key(), revision, IF_MATCH));
    }
    return noneMatch.isEmpty()
        || !(noneMatch.get().any() || noneMatch.get().revisions().contains(revision));
  }

  /** What a write expected of the key, for people. */
  static String describe(Condition.ModRevisionIs condition) {
    return condition.modRevision() == NO_REVISION
        ? "to match a strong entity tag in " + IF_MATCH + " (the header contains no valid revision)"
        : "to have revision " + condition.modRevision();
  }
}
