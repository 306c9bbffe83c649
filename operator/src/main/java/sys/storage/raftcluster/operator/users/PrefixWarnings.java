package sys.storage.raftcluster.operator.users;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.PrefixSpec;
import sys.storage.raftcluster.api.RaftUser;

/** Finds the prefixes of a user that probably do not mean what their author thinks. */
final class PrefixWarnings {

  /** The characters that end a directory in the usage report. */
  private static final String SEPARATORS = "/:";

  private static final Pattern ESCAPE = Pattern.compile("\\\\x\\p{XDigit}{2}");

  /** Keeps the status small, whatever the spec. */
  private static final int MOST_WARNINGS = 10;

  private PrefixWarnings() {}

  /**
   * Returns the warnings in a stable order.
   *
   * @param users the users of the same cluster, which are read only if a prefix is open-ended
   */
  static List<String> of(RaftUser user, Supplier<Stream<RaftUser>> users) {
    List<PrefixSpec> own = prefixes(user);
    return own.stream()
        .flatMap(it ->
            Stream.of(neighbour(it.prefix(), user, users), widened(it, own), literal(it.prefix())))
        .flatMap(Optional::stream)
        .distinct()
        .limit(MOST_WARNINGS)
        .toList();
  }

  private static List<PrefixSpec> prefixes(RaftUser user) {
    return user.getSpec() == null ? List.of() : user.getSpec().prefixes();
  }

  private static Optional<String> neighbour(
      String prefix, RaftUser user, Supplier<Stream<RaftUser>> users) {
    if (prefix.isEmpty() || isSeparator(prefix, prefix.length() - 1)) {
      return Optional.empty();
    }
    return users
        .get()
        .filter(other -> !other.getMetadata().getName().equals(user.getMetadata().getName()))
        .flatMap(other ->
            prefixes(other).stream()
                .map(PrefixSpec::prefix)
                .filter(theirs -> reachesInto(prefix, theirs))
                .map(theirs ->
                    "'%s' includes '%s' of the RaftUser %s: end it with a slash"
                        .formatted(prefix, theirs, other.getMetadata().getName())))
        .min(Comparator.naturalOrder());
  }

  private static boolean reachesInto(String prefix, String theirs) {
    return theirs.length() > prefix.length()
        && theirs.startsWith(prefix)
        && !isSeparator(theirs, prefix.length());
  }

  private static boolean isSeparator(String text, int position) {
    return SEPARATORS.indexOf(text.charAt(position)) >= 0;
  }

  private static Optional<String> widened(PrefixSpec inner, List<PrefixSpec> own) {
    if (inner.access() == PrefixSpec.Access.READ_WRITE) {
      return Optional.empty();
    }
    String verb = inner.access() == PrefixSpec.Access.READ ? "write" : "read";
    return own.stream()
        .filter(
            outer -> outer.access() != inner.access() && inner.prefix().startsWith(outer.prefix()))
        .findFirst()
        .map(outer ->
            "the user can also %s '%s', because it lies in '%s' and rights add up: move those keys to a prefix of their own"
                .formatted(verb, inner.prefix(), outer.prefix()));
  }

  private static Optional<String> literal(String prefix) {
    if (prefix.contains("*")) {
      return Optional.of(
          "the * in '%s' matches only a star: end the prefix before it".formatted(prefix));
    }
    return ESCAPE.matcher(prefix).find()
        ? Optional.of(
            "the backslash in '%s' matches only a backslash, and no byte can be escaped: end the prefix before it"
                .formatted(prefix))
        : Optional.empty();
  }
}
