package sys.storage.raft.server.clients.login;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.admin.PeerReports;
import sys.storage.raft.engine.state.auth.Tokens;

/**
 * Learns which tokens are in use on the other members, so that their clients can fail over to this
 * one. One thread asks, and any may call {@link #report}.
 */
public final class TokenExchange {

  public static final String PATH = "/admin/token-uses";

  private static final Logger log = LoggerFactory.getLogger(TokenExchange.class);

  /** Short beside a token's hour, yet rare enough for a report of up to 400 kB. */
  private static final Duration INTERVAL = Duration.ofMinutes(5);

  private final Tokens tokens;
  private final PeerReports reports;
  private final InstantSource clock;
  private final Map<MemberId, Instant> asked = new HashMap<>();

  /** See {@link Tokens#uses}. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Report(Map<String, Long> uses) {
    public Report {
      uses = Map.copyOf(uses);
    }
  }

  public TokenExchange(Tokens tokens, PeerReports reports, InstantSource clock) {
    this.tokens = tokens;
    this.reports = reports;
    this.clock = clock;
  }

  public Report report() {
    return new Report(tokens.uses());
  }

  /** Asks those of the given members that are due. */
  public void ask(List<MemberId> reachable) throws InterruptedException {
    Instant now = clock.instant();
    asked.values().removeIf(time -> Duration.between(time, now).abs().compareTo(INTERVAL) >= 0);
    for (MemberId member : reachable) {
      try {
        if (!asked.containsKey(member)) {
          tokens.learn(reports.read(member, PATH, Report.class).uses());
          asked.put(member, now);
        }
      } catch (IOException e) {
        log.debug("no token uses from {}: {}", member.name(), e.toString());
      }
    }
  }
}
