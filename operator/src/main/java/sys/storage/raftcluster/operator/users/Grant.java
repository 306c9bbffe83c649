package sys.storage.raftcluster.operator.users;

import java.util.List;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.PrefixSpec;
import sys.storage.raftcluster.api.PrefixSpec.Access;
import sys.storage.raftcluster.api.QuotaSpec;

/** The keys that a cluster's owner has given to one namespace. Each prefix ends with a slash. */
record Grant(String prefix, List<String> readPrefixes, QuotaSpec quota) {

  /** Returns the prefixes that a user gets for those that it asks for. */
  List<PrefixSpec> allowed(List<PrefixSpec> asked) {
    if (asked.isEmpty()) {
      return Stream.concat(
              Stream.of(withoutQuota(prefix, Access.READ_WRITE)),
              readPrefixes.stream().map(it -> withoutQuota(it, Access.READ)))
          .toList();
    }
    return asked.stream()
        .filter(this::covers)
        .map(it -> withoutQuota(it.prefix(), it.access()))
        .toList();
  }

  private static PrefixSpec withoutQuota(String prefix, Access access) {
    return new PrefixSpec(prefix, access, new QuotaSpec());
  }

  boolean covers(PrefixSpec asked) {
    return isWithin(asked, prefix)
        || (onlyReads(asked) && readPrefixes.stream().anyMatch(it -> isWithin(asked, it)));
  }

  private static boolean isWithin(PrefixSpec asked, String granted) {
    return asked.prefix().startsWith(granted);
  }

  private static boolean onlyReads(PrefixSpec asked) {
    return asked.access() == Access.READ;
  }

  boolean hasQuota() {
    return !quota.equals(new QuotaSpec());
  }

  String describe() {
    return "the keys below "
        + prefix
        + (readPrefixes.isEmpty()
            ? ""
            : ", and read those below " + String.join(" and ", readPrefixes));
  }
}
