package sys.storage.raft.engine.admin.inspection;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.time.Duration;
import java.util.List;
import sys.storage.raft.client.admin.QuotaStatus;
import sys.storage.raft.engine.state.command.KeyText;

/**
 * What fills a store and who uses it. This is the JSON of {@code raft-node usage}. Names are {@link
 * KeyText}.
 *
 * @param revision the revision that was counted, in etcd's numbering
 * @param rows the largest groups by bytes and history, the largest first, and any that has a tenth
 *     of the keys, writes or watches
 * @param rest the remainder of the total
 * @param quotas those that limit any key below the prefix, the fullest first
 * @param holders those who hold the most of each kind
 * @param limits the limits that are nearly reached
 * @param notes what the report lacks
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record UsageReport(
    long revision,
    List<Row> rows,
    Row rest,
    Row total,
    List<QuotaStatus> quotas,
    List<Client> clients,
    List<Holding> holders,
    List<NearLimit> limits,
    List<String> notes) {

  public static final int USUAL_ROWS = 20;
  public static final Duration USUAL_SAMPLE = Duration.ofSeconds(1);
  public static final Duration LONGEST_SAMPLE = Duration.ofMinutes(1);

  /**
   * The sums of one group of keys.
   *
   * @param directory false if the name is one key
   * @param bytes the lengths of the keys and their values
   * @param watches those whose range begins in the group
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Row(
      String name,
      boolean directory,
      long keys,
      long bytes,
      long historyBytes,
      double writesPerSecond,
      long watches) {}

  /**
   * What a user or an address holds, for any keys.
   *
   * @param memoryBytes the heap of its connections, calls and watches
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Holding(
      String holder, long connections, long watches, long leases, long sessions, long memoryBytes) {

    public Holding plus(Holding other) {
      return new Holding(
          holder,
          connections + other.connections,
          watches + other.watches,
          leases + other.leases,
          sessions + other.sessions,
          memoryBytes + other.memoryBytes);
    }
  }

  /**
   * A limit that is nearly reached on a member.
   *
   * @param text says what the largest holder has
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record NearLimit(
      String member, String limit, double usedRatio, String holder, String text) {}

  /** The requests of one user from one address, for any keys. The user may be empty. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Client(String user, String address, double requestsPerSecond) {}
}
