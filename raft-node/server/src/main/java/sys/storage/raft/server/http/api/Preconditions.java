package sys.storage.raft.server.http.api;

import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.state.command.Condition;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.server.http.RequestParser;

/**
 * The conditional headers (RFC 9110, 13.1) of a request for one key. A key's entity tag is the
 * revision at which the key was last written.
 */
record Preconditions(Optional<Tags> match, Optional<Tags> noneMatch) {

  static final String IF_MATCH = "If-Match";
  static final String IF_NONE_MATCH = "If-None-Match";

  /** Matches an entity tag, or a revision without quotes. */
  private static final Pattern ELEMENT =
      Pattern.compile("(W/)?\"([\\x21\\x23-\\x7E\\x80-\\uFFFF]*)\"|(\\d+)");

  private static final Pattern SEPARATOR = Pattern.compile("[ \\t]*(?:,[ \\t]*)+|[ \\t]*$");

  private static final Pattern REVISION = Pattern.compile("[1-9]\\d{0,17}");

  /** No key has this revision, so a condition on it always fails. */
  private static final long NO_REVISION = Long.MAX_VALUE;

  /**
   * The entity tags in a header. A tag that is not a revision number is dropped, because this store
   * cannot have issued it.
   *
   * @param any whether the header is {@code *}
   * @param revisions the revisions of both strong and weak tags
   * @param strong the revisions of strong tags only
   */
  record Tags(boolean any, SortedSet<Long> revisions, SortedSet<Long> strong) {}

  /**
   * @throws ProblemException 400 if a header does not conform to RFC 9110
   */
  static Preconditions of(Context ctx) {
    return new Preconditions(tags(ctx, IF_MATCH), tags(ctx, IF_NONE_MATCH));
  }

  private static Optional<Tags> tags(Context ctx, String header) {
    return RequestParser.listHeader(ctx, header).map(text -> parse(header, text));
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
          .ifPresent(revision -> {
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

  /** Reads the key's latest revision, which is 0 if the key is absent. */
  @FunctionalInterface
  interface CurrentRevision {
    long read() throws RefusedException;
  }

  /**
   * Returns the conditions that must hold when a write executes. Even a condition that is certain
   * to fail is submitted to the state machine instead of being rejected here, because the write may
   * be a retry of one that has already succeeded, and only the state machine knows that earlier
   * outcome.
   */
  List<Condition> ofWrite(Key key, CurrentRevision current) throws RefusedException {
    var conditions = new ArrayList<Condition>();
    if (match.isPresent()) {
      conditions.add(matching(match.get(), key, current));
    }
    if (noneMatch.isPresent()) {
      if (noneMatch.get().any()) {
        conditions.add(new Condition.Absent(key));
      } else if (!noneMatch.get().revisions().isEmpty()
          && noneMatch.get().revisions().contains(current.read())) {
        // The key's current revision is listed, so the write must fail unless the key is deleted
        // first. If the current revision is not listed, no condition is needed: revisions are never
        // reused, so the key cannot return to a listed one.
        conditions.add(new Condition.Absent(key));
      }
    }
    return conditions;
  }

  private static Condition matching(Tags tags, Key key, CurrentRevision current)
      throws RefusedException {
    if (tags.any()) {
      return new Condition.Exists(key);
    }
    if (tags.strong().isEmpty()) {
      return new Condition.ModRevisionIs(key, NO_REVISION);
    }
    long revision = tags.strong().last();
    if (tags.strong().size() > 1) {
      long now = current.read();
      revision = tags.strong().contains(now) ? now : revision;
    }
    return new Condition.ModRevisionIs(key, revision);
  }

  /**
   * Returns whether a read should send the value that it found.
   *
   * @return false if the client already has the value (304)
   * @throws ProblemException 412 if {@code If-Match} does not hold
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

  /** Describes, for an error message, what a write expected of the key. */
  static String describe(Condition.ModRevisionIs condition) {
    return condition.modRevision() == NO_REVISION
        ? "to match a strong entity tag in " + IF_MATCH + " (the header contains no valid revision)"
        : "to have revision " + condition.modRevision();
  }
}
