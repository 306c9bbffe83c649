package sys.storage.raft.client.settings;

/** The allowed ranges and values of a member's settings. All bounds are inclusive. */
public final class SettingLimits {

  public static final int SHORTEST_ELECTION_TIMEOUT_MILLIS = 100;
  public static final int LONGEST_ELECTION_TIMEOUT_MILLIS = 10_000;

  public static final int SHORTEST_SNAPSHOT_INTERVAL_MILLIS = 100;
  public static final int LONGEST_SNAPSHOT_INTERVAL_HOURS = 24;

  public static final int MOST_HISTORY_REVISIONS = 10_000_000;
  public static final int LONGEST_HISTORY_RETENTION_HOURS = 24;

  public static final int MOST_TXN_OPERATIONS = 65_536;

  public static final int SHORTEST_PROGRESS_INTERVAL_MILLIS = 100;
  public static final int LONGEST_PROGRESS_INTERVAL_HOURS = 24;

  /** The valid log levels, separated by commas as they appear in error messages. */
  public static final String LOG_LEVELS = "error, warn, info, debug";

  /** The valid log formats, separated by commas as they appear in error messages. */
  public static final String LOG_FORMATS = "text, json";

  private SettingLimits() {}
}
