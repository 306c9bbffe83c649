package sys.storage.raft.client.settings;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The spellings of a quota's size: those of Kubernetes, and those that {@code usage} prints. */
public final class QuotaSizes {

  /** A number above zero and a unit, in a syntax that Java and the API server share. */
  public static final String PATTERN =
      "^(0{0,14}[1-9][0-9]{0,14}([.][0-9]{1,9})?|0[.]0{0,8}[1-9][0-9]{0,8}) ?([kKmMgGtT][iI]?)?[bB]?$";

  private static final Pattern SIZE = Pattern.compile(PATTERN);

  /** Leaves room for the slack of a quota. */
  private static final BigDecimal LARGEST = BigDecimal.valueOf(Long.MAX_VALUE / 2);

  private QuotaSizes() {}

  /** Returns the bytes, rounded down to at least 1, or empty if the text is no size. */
  public static OptionalLong parse(String text) {
    Matcher size = SIZE.matcher(text);
    if (!size.matches()) {
      return OptionalLong.empty();
    }
    String unit = Objects.requireNonNullElse(size.group(3), "").toUpperCase(Locale.ROOT);
    int power = unit.isEmpty() ? 0 : 1 + "KMGT".indexOf(unit.charAt(0));
    BigDecimal base = BigDecimal.valueOf(unit.endsWith("I") ? 1024 : 1000);
    BigDecimal bytes = new BigDecimal(size.group(1)).multiply(base.pow(power));
    return OptionalLong.of(Math.max(1, bytes.min(LARGEST).longValue()));
  }
}
