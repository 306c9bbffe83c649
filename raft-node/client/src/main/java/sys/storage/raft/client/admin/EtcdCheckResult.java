package sys.storage.raft.client.admin;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;

/**
 * Whether a cluster can safely switch from the etcd that it follows.
 *
 * @param summary what was checked, in one sentence
 * @param riskCode the code that accepts all findings of the severity {@link Finding#RISK}, if there
 *     are any
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
@JsonIgnoreProperties(ignoreUnknown = true)
public record EtcdCheckResult(String summary, List<Finding> findings, Optional<String> riskCode) {

  /**
   * One thing that a person must know before the switch.
   *
   * @param severity {@link #BLOCKER}, {@link #RISK} or {@link #WARNING}
   * @param text what was found, and its remedy
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Finding(String severity, String text) {
    /** The switch cannot work. */
    public static final String BLOCKER = "blocker";

    /** The switch begins only if a person accepts the risk. */
    public static final String RISK = "risk";

    /** The switch is possible. */
    public static final String WARNING = "warning";
  }

  public EtcdCheckResult {
    findings = List.copyOf(findings);
  }

  /** Whether the switch may begin. */
  public boolean passed() {
    return findings.stream().allMatch(it -> it.severity.equals(Finding.WARNING));
  }

  /** Returns the texts of the findings with one severity. */
  public List<String> texts(String severity) {
    return findings.stream().filter(it -> it.severity.equals(severity)).map(Finding::text).toList();
  }
}
