package sys.storage.harness.simulation.script;

import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import sys.storage.raft.core.SafetyMode;

/**
 * The initial setup of a scenario.
 *
 * @param seed the seed for every choice that the steps leave open
 * @param elections whether members campaign by themselves
 * @param clients the number of background clients, which run once a step starts them
 * @param options the options that differ from their defaults
 */
public record Setting(
    long seed,
    Population population,
    Elections elections,
    int clients,
    Map<Option, Double> options) {

  /** Option values are numbers, so a safety mode is stored as its index in this list. */
  private static final List<SafetyMode> MODES = List.of(SafetyMode.values());

  /** What causes an election timeout to expire. */
  public enum Elections {
    /** A member campaigns only when a step tells it to. */
    BY_HAND,
    /** Members draw random election timeouts, as in production. */
    BY_TIMEOUT
  }

  public Setting {
    var ordered = new EnumMap<Option, Double>(Option.class);
    options.forEach((option, value) -> {
      if (value != option.byDefault()) {
        ordered.put(option, value);
      }
    });
    options = Collections.unmodifiableMap(ordered);
  }

  /** The value of an option, in its base unit. */
  public double value(Option option) {
    return options.getOrDefault(option, option.byDefault());
  }

  /** The value of an option that is a whole number: nanoseconds, bytes or a count. */
  public long whole(Option option) {
    return (long) value(option);
  }

  /** The safety mode, which determines the protocol rule that is omitted, if any. */
  public SafetyMode safetyMode() {
    return mode(value(Option.SAFETY_MODE));
  }

  /** A copy of this setting with another safety mode. */
  public Setting withSafetyMode(SafetyMode mode) {
    var others = new EnumMap<Option, Double>(Option.class);
    others.putAll(options);
    others.put(Option.SAFETY_MODE, number(mode));
    return new Setting(seed, population, elections, clients, others);
  }

  static SafetyMode mode(double number) {
    return MODES.get((int) number);
  }

  static double number(SafetyMode mode) {
    return MODES.indexOf(mode);
  }
}
