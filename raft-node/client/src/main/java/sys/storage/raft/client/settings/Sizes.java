package sys.storage.raft.client.settings;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses sizes such as {@code 512m}, {@code 2Gi} and {@code 1.5 GB}. No library takes the spellings
 * of the JVM, of Kubernetes and of {@code usage} together.
 */
public final class Sizes {

  /** A number above zero and a unit, in a syntax that Java and the API server share. */
  public static final String QUOTA_PATTERN =
      "^(0{0,14}[1-9][0-9]{0,14}([.][0-9]{1,9})?|0[.]0{0,8}[1-9][0-9]{0,8}) ?([kKmMgGtT][iI]?)?[bB]?$";

  private static final Pattern SIZE = Pattern.compile("(\\d+(?:\\.\\d+)?) ?([kmgt]i?)?b?");

  /** Leaves room for the slack of a quota. */
  private static final BigDecimal LARGEST = BigDecimal.valueOf(Long.MAX_VALUE / 2);

  private Sizes() {}

  /** Returns the bytes of a size of memory. Every unit is a power of 1024, as in the JVM. */
  public static OptionalLong ofMemory(String text) {
    return parse(text, 1024);
  }

  /** Returns the bytes of a quota, and at least 1. As in Kubernetes, {@code 1k} is 1000. */
  public static OptionalLong ofQuota(String text) {
    return text.matches(QUOTA_PATTERN)
        ? OptionalLong.of(Math.max(1, parse(text, 1000).orElseThrow()))
        : OptionalLong.empty();
  }

  private static OptionalLong parse(String text, int plainBase) {
    Matcher size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
    if (!size.matches()) {
      return OptionalLong.empty();
    }
    String unit = Objects.requireNonNullElse(size.group(2), "");
    int power = unit.isEmpty() ? 0 : 1 + "kmgt".indexOf(unit.charAt(0));
    BigDecimal factor = BigDecimal.valueOf(unit.endsWith("i") ? 1024 : plainBase).pow(power);
    return OptionalLong.of(new BigDecimal(size.group(1)).multiply(factor).min(LARGEST).longValue());
  }
}
