package sys.storage.raft.engine.admin.inspection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.time.ZoneId;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.engine.state.command.KeyText;

/** Keys and times as people read and type them. */
class TextsTest {
  private static final TimeText TIMES = new TimeText(ZoneId.of("Europe/Berlin"));
  private static final Instant NOW = Instant.parse("2027-01-02T10:00:00Z");

  @Property
  void anyBytesBecomeVisibleTextAndComeBack(@ForAll byte[] bytes, @ForAll String text) {
    ByteString key = ByteString.copyFromUtf8(text + "\\x41").concat(ByteString.copyFrom(bytes));
    assertThat(KeyText.of(key)).doesNotContainPattern("[\\p{Cc}\\p{Cf}\\p{Zl}]");
    assertThat(KeyText.parse(KeyText.of(key))).isEqualTo(key);
  }

  @ParameterizedTest
  @CsvSource({
    "10:42, 2027-01-02T09:42:00Z",
    "9:05:30, 2027-01-02T08:05:30Z",
    "23:50, 2027-01-01T22:50:00Z",
    "9:42 utc, 2027-01-02T09:42:00Z",
    "15m ago, 2027-01-02T09:45:00Z",
    "1h30m, 2027-01-02T08:30:00Z",
    "2 Hours  ago, 2027-01-02T08:00:00Z",
    "yesterday 8:00, 2027-01-01T07:00:00Z",
    "2026-07-01 12:00, 2026-07-01T10:00:00Z",
    "2027-01-02, 2027-01-01T23:00:00Z",
    "2027-01-02t04:00:00.25-05:00, 2027-01-02T09:00:00.250Z",
    "now, 2027-01-02T10:00:00Z"
  })
  void aTimeIsReadAsPeopleTypeIt(String typed, Instant meant) {
    assertThat(TIMES.parse(typed, NOW)).isEqualTo(meant);
    assertThat(TIMES.parse(TIMES.format(meant), NOW)).isEqualTo(meant);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "15",
        "25:00",
        "2026-02-30",
        "5ms",
        "1 month ago",
        "10:42 pm",
        "2027-01-03",
        "UTC",
        "11:01"
      })
  void anUnclearOrFutureTimeIsRefused(String typed) {
    assertThatThrownBy(() -> TIMES.parse(typed, NOW)).isInstanceOf(IllegalArgumentException.class);
  }
}
