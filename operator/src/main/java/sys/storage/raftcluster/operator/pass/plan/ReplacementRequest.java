package sys.storage.raftcluster.operator.pass.plan;

import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sys.storage.raft.core.configuration.MemberId;

/**
 * The value of the annotation that requests a replacement.
 *
 * @param member name of the member
 * @param disk the disk to replace; empty until the operator has recorded it in the annotation
 */
record ReplacementRequest(String member, Optional<Disk> disk) {

  /** Stands in for the claim's UID when the claim is already gone. */
  private static final String NO_CLAIM = "-";

  private static final Pattern FORM =
      Pattern.compile(
          "([a-z0-9][-a-z0-9]*)(?:/([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})/(\\S+))?");

  /**
   * @param claimUid the claim to delete; empty if there is none
   */
  record Disk(UUID incarnation, Optional<String> claimUid) {}

  /** Parses the annotation's value; empty if it is malformed. */
  static Optional<ReplacementRequest> parse(String text) {
    Matcher matcher = FORM.matcher(text.strip());
    if (!matcher.matches()) {
      return Optional.empty();
    }
    Optional<Disk> disk =
        Optional.ofNullable(matcher.group(2))
            .map(incarnation ->
                new Disk(
                    UUID.fromString(incarnation),
                    Optional.of(matcher.group(3)).filter(uid -> !uid.equals(NO_CLAIM))));
    return Optional.of(new ReplacementRequest(matcher.group(1), disk));
  }

  /** The annotation's value for a request to replace exactly this disk. */
  static String text(MemberId member, Optional<String> claimUid) {
    return "%s/%s/%s".formatted(member.name(), member.incarnation(), claimUid.orElse(NO_CLAIM));
  }
}
