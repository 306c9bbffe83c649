package sys.storage.raftcluster.operator.pass.plan;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parsed value of the force-new-cluster annotation. A user writes {@code MEMBER/CLUSTER_ID} to
 * make that member the only voter of a new cluster. Before it acts, the operator notes it with
 * {@code /INCARNATION/TERM.INDEX/CLAIM_UIDS}, so that the request cannot affect disks that are
 * created later.
 *
 * @param member name of the surviving member
 * @param clusterId id of the cluster that lost its majority. The user gives it as a confirmation
 * @param binding the part that the operator appends; empty until it has done so
 */
record RecoveryRequest(String member, UUID clusterId, Optional<Binding> binding) {

  private static final String NO_CLAIM = "-";
  private static final String ID = "([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})";
  private static final Pattern FORM =
      Pattern.compile(
          "([a-z0-9][-a-z0-9]*)/"
              + ID
              + "(?:/"
              + ID
              + "/([0-9]{1,18})\\.([0-9]{1,18})/([^\\s/]+))?");

  /**
   * The disks that the request applies to, as the operator observed them when it accepted the
   * request.
   *
   * @param incarnation identifies the survivor's disk
   * @param lastTerm term of the last entry in the survivor's log
   * @param lastIndex index of that entry
   * @param claimUids UIDs of the other members' claims, which are deleted once the new cluster has
   *     a leader
   */
  record Binding(UUID incarnation, long lastTerm, long lastIndex, SortedSet<String> claimUids) {
    Binding {
      claimUids = Collections.unmodifiableSortedSet(new TreeSet<>(claimUids));
    }
  }

  /** Parses the annotation's value; empty if it is malformed. */
  static Optional<RecoveryRequest> parse(String text) {
    Matcher matcher = FORM.matcher(text.strip());
    if (!matcher.matches()) {
      return Optional.empty();
    }
    Optional<Binding> binding =
        Optional.ofNullable(matcher.group(3))
            .map(incarnation ->
                new Binding(
                    UUID.fromString(incarnation),
                    Long.parseLong(matcher.group(4)),
                    Long.parseLong(matcher.group(5)),
                    claims(matcher.group(6))));
    return Optional.of(
        new RecoveryRequest(matcher.group(1), UUID.fromString(matcher.group(2)), binding));
  }

  private static SortedSet<String> claims(String text) {
    return new TreeSet<>(text.equals(NO_CLAIM) ? Set.of() : List.of(text.split(",")));
  }

  /** Returns the annotation's value with the given disks appended. */
  String boundTo(Binding observed) {
    return "%s/%s/%s/%d.%d/%s"
        .formatted(
            member,
            clusterId,
            observed.incarnation(),
            observed.lastTerm(),
            observed.lastIndex(),
            observed.claimUids().isEmpty() ? NO_CLAIM : String.join(",", observed.claimUids()));
  }

  /**
   * Derives the id of the new cluster from the old id and the id of the survivor's disk. A repeated
   * request therefore gives the same id. If two members each create a new cluster, they get
   * different ids and do not accept each other as peers.
   */
  static UUID newClusterId(UUID clusterId, UUID incarnation) {
    String name = "force-new-cluster %s %s".formatted(clusterId, incarnation);
    return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
  }
}
