package sys.storage.raftcluster.operator.pass.reason;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The reason of a condition or an event. The code that reports them takes this type instead of a
 * string, and {@code docs/reference/conditions.md} is generated from its constants, so the operator
 * cannot report a reason that the manual lacks.
 */
public sealed interface Reason
    permits HealthReason,
        ProgressReason,
        TlsReason,
        AuthReason,
        StandbyReason,
        BackupReason,
        UserReason {

  /**
   * A reason's entry in the manual.
   *
   * @param text the reported string, which users' scripts and alerts depend on
   * @param meaning the meaning and the remedy in Markdown, with links relative to the page
   * @param places the sections that list the reason
   */
  record Description(String text, String meaning, List<ReportedIn> places) {}

  Description description();

  /** The reason in Kubernetes' CamelCase form. */
  default String text() {
    return description().text();
  }

  /** Whether the condition has this reason. */
  default boolean matches(Condition condition) {
    return text().equals(condition.getReason());
  }

  /**
   * Every reason. A few texts occur twice, because they mean something else for a backup or a user.
   */
  static Stream<Reason> all() {
    return Stream.<Reason[]>of(
            HealthReason.values(),
            ProgressReason.values(),
            TlsReason.values(),
            AuthReason.values(),
            StandbyReason.values(),
            BackupReason.values(),
            UserReason.values())
        .flatMap(Stream::of);
  }

  /** Reads a recorded reason; empty if this release does not know it. */
  static Optional<Reason> parse(String text) {
    return all().filter(reason -> reason.text().equals(text)).findFirst();
  }
}
