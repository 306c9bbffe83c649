package sys.storage.harness.linearizability.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryTextTest {

  private static final String LINES = "{\"value\":\"größer €, 😀 \ufffd\"}\n\nlast\n";

  @Test
  void aMarkIsDropped() {
    assertThat(HistoryText.decode(("\ufeff" + LINES).getBytes(StandardCharsets.UTF_8)))
        .isEqualTo(LINES);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16", "UTF-16LE", "UTF-16BE"})
  void anotherEncodingIsNamed(String name) {
    assertThatThrownBy(() -> HistoryText.decode(LINES.getBytes(Charset.forName(name))))
        .hasMessageContainingAll("UTF-16", "save it as UTF-8");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\r\n", "\r"})
  void linesEndAsOnAnySystem(String end) {
    assertThat(HistoryText.decode(LINES.replace("\n", end).getBytes(StandardCharsets.UTF_8)))
        .isEqualTo(LINES);
  }

  @Test
  void aMalformedByteIsNamedWithItsPosition() {
    var file = new ByteArrayOutputStream();
    file.writeBytes("ä\r\nb\rc".getBytes(StandardCharsets.UTF_8));
    file.write(0xe9);
    file.writeBytes("\nd\n".getBytes(StandardCharsets.UTF_8));
    assertThatThrownBy(() -> HistoryText.decode(file.toByteArray()))
        .isInstanceOf(FormatException.class)
        .hasMessage("line 3: byte 8 of the file, 0xe9, is no UTF-8; save the file as UTF-8");
  }

  @Test
  void aCharacterThatTheWritersDeathCutOffIsNoFault() {
    byte[] whole = "{\"value\":\"€".getBytes(StandardCharsets.UTF_8);
    for (int cut = 1; cut <= 2; cut++) {
      assertThat(HistoryText.decode(Arrays.copyOf(whole, whole.length - cut)))
          .startsWith("{\"value\":\"");
    }
  }
}
