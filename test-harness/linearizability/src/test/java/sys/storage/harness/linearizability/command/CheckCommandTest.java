package sys.storage.harness.linearizability.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CheckCommandTest {

  private static final String LEGAL =
      """
      INFO  jepsen.util - 0\t:invoke\t:write\t1
      INFO  jepsen.util - 0\t:ok\t:write\t1
      INFO  jepsen.util - 1\t:invoke\t:read\tnil
      INFO  jepsen.util - 1\t:ok\t:read\t1
      """;
  private static final String STALE = LEGAL.replace(":ok\t:read\t1", ":ok\t:read\tnil");

  private final Path directory;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

  CheckCommandTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @Test
  void aLineForEachFileAndTheWorstAsTheExitCode() throws IOException {
    Path good = Files.writeString(directory.resolve("good.log"), LEGAL);
    Path bad = Files.writeString(directory.resolve("bad.log"), STALE);
    assertThat(run("--model", "register", "--format", "jepsen", good.toString())).isZero();
    assertThat(run("--format", "jepsen", "--quiet", bad.toString(), good.toString())).isEqualTo(1);
    assertThat(out.toString(StandardCharsets.UTF_8))
        .isEqualTo("%1$s linearizable%n%2$s violation%n%1$s linearizable%n".formatted(good, bad));
  }

  @Test
  void aViolationIsTold() throws IOException {
    Path bad = Files.writeString(directory.resolve("bad.log"), STALE);
    assertThat(run("--format", "jepsen", bad.toString())).isEqualTo(1);
    assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("%s violation%n".formatted(bad));
    assertThat(errors.toString(StandardCharsets.UTF_8))
        .contains("2 of its 2 operations, none of which can be dropped")
        .contains("read -> nothing: the register holds 1");
  }

  @Test
  void aRegistersInitialValueCanBeSet() throws IOException {
    String text =
        "0\t:invoke\t:read\tnil\n0\t:ok\t:read\t0\n0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n";
    String file = Files.writeString(directory.resolve("zero.txt"), text).toString();
    assertThat(run("--format", "jepsen", file)).isEqualTo(1);
    assertThat(errors.toString(StandardCharsets.UTF_8)).contains("pass --initial 0");
    assertThat(run("--format", "jepsen", "--initial", "0", file)).isZero();
    assertThat(run("--model", "queue", "--initial", "0", file)).isEqualTo(2);
  }

  @Test
  void aReadOfNilMayFitEveryState() throws IOException {
    String file = Files.writeString(directory.resolve("bad.log"), STALE).toString();
    assertThat(run("--format", "jepsen", file)).isEqualTo(1);
    assertThat(errors.toString(StandardCharsets.UTF_8)).contains("--read-nil anything");
    assertThat(run("--format", "jepsen", "--read-nil", "anything", file)).isZero();
    assertThat(run("--format", "jepsen", "--read-nil", "perhaps", file)).isEqualTo(2);
  }

  @Test
  void aStampBeforeTheEventIsPassedOver() throws IOException {
    String text = STALE.replace("INFO  jepsen.util - ", "INFO jepsen.util: [ 1350999542 ] ");
    String file = Files.writeString(directory.resolve("stamped.log"), text).toString();
    assertThat(run("--format", "jepsen", file)).isEqualTo(1);
  }

  @Test
  void aHistoryCannotWriteToTheTerminal() throws IOException {
    String text =
        """
        {"time":1,"client":1,"op":1,"type":"invoke","f":"get","key":"\\u001b[2J\\r\\nfake linearizable"}
        {"time":2,"client":1,"op":1,"type":"ok","f":"get","key":"\\u001b[2J\\r\\nfake linearizable","value":"\\u202e"}
        """;
    Path file = Files.writeString(directory.resolve("two\nlines"), text);
    assertThat(run(file.toString())).isEqualTo(1);
    assertThat(out.toString(StandardCharsets.UTF_8)).hasLineCount(1).contains("two\\u000alines");
    assertThat(errors.toString(StandardCharsets.UTF_8))
        .contains("\\u001b[2J\\u000d\\u000afake", "\\u202e")
        .doesNotContain("\u001b", "\u202e", "\r");
  }

  @Test
  void anUnreadableFileIsUnknownAndHidesNoViolation() throws IOException {
    Path bad = Files.writeString(directory.resolve("bad.log"), STALE);
    String missing = directory.resolve("missing.log").toString();
    assertThat(run("--format", "jepsen", missing)).isEqualTo(2);
    assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo(missing + " unknown\n");
    assertThat(run("--format", "jepsen", missing, bad.toString(), missing)).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"jepsen", "jepsen-edn", "porcupine", "jsonl"})
  void aFileWithoutAnOperationIsNeverLinearizable(String format) throws IOException {
    for (String text : List.of("", "\ufeff\r\n\n", "something else\n", "something else")) {
      Path file = Files.writeString(directory.resolve("empty"), text);
      assertThat(run("--format", format, file.toString())).isEqualTo(2);
    }
    assertThat(out.toString(StandardCharsets.UTF_8)).doesNotContain("linearizable");
    assertThat(errors.toString(StandardCharsets.UTF_8))
        .contains("it contains no operation in the format " + format)
        .contains("line 1: ");
  }

  @ParameterizedTest
  @CsvSource({":release, :ok, 0", ":release, :info, 0", ":release, :fail, 1", ":acquire, :fail, 1"})
  void aLockOfJepsenIsFreeOnlyAfterARelease(
      String function, String outcome, int exitCode, @TempDir Path folder) throws IOException {
    List<String> events =
        List.of(
            "0 :invoke :acquire",
            "0 :ok :acquire",
            "0 :invoke " + function,
            "0 %s %s".formatted(outcome, function),
            "1 :invoke :acquire",
            "1 :ok :acquire");
    Path text = Files.write(folder.resolve("history.txt"), events);
    Path edn =
        Files.write(
            folder.resolve("history.edn"),
            events.stream()
                .map(it -> "{:process %s, :type %s, :f %s}".formatted((Object[]) it.split(" ")))
                .toList());
    assertThat(run("--format", "jepsen", "--model", "lock", text.toString())).isEqualTo(exitCode);
    assertThat(run("--format", "jepsen-edn", "--model", "lock", edn.toString()))
        .isEqualTo(exitCode);
  }

  @Test
  void theStandardInputIsReadLikeAFile() {
    InputStream before = System.in;
    try {
      System.setIn(new ByteArrayInputStream(STALE.getBytes(StandardCharsets.UTF_8)));
      assertThat(run("--format", "jepsen", "-")).isEqualTo(1);
      System.setIn(InputStream.nullInputStream());
      assertThat(run("--format", "jepsen", "-")).isEqualTo(2);
    } finally {
      System.setIn(before);
    }
    assertThat(out.toString(StandardCharsets.UTF_8))
        .isEqualTo("- violation%n- unknown%n".formatted());
  }

  @Test
  void anotherFormatIsRecognized() throws IOException {
    Path file = Files.writeString(directory.resolve("some.log"), LEGAL);
    assertThat(run(file.toString())).isEqualTo(2);
    assertThat(errors.toString(StandardCharsets.UTF_8)).contains("looks like --format jepsen");
  }

  @Test
  void aHistoryWithoutAnAnswerShowsNothingAndSaysSo() throws IOException {
    Path file = Files.writeString(directory.resolve("lost.log"), LEGAL.replace(":ok", ":info"));
    assertThat(run("--format", "jepsen", file.toString())).isZero();
    assertThat(errors.toString(StandardCharsets.UTF_8))
        .contains("none of its 2 operations was answered");
  }

  @Test
  void eachIndependentKeyIsARegister() throws IOException {
    String legal =
        """
        {:process 0, :type :invoke, :f :write, :value [1 5]}
        {:process 0, :type :ok, :f :write, :value [1 5]}
        {:process 0, :type :invoke, :f :write, :value [2 6]}
        {:process 0, :type :ok, :f :write, :value [2 6]}
        {:process 0, :type :invoke, :f :read, :value [1 nil]}
        {:process 0, :type :ok, :f :read, :value [1 5]}
        """;
    Path good = Files.writeString(directory.resolve("good.edn"), legal);
    Path bad = Files.writeString(directory.resolve("bad.edn"), legal.replace("[2 6]", "[1 6]"));
    assertThat(run("--format", "jepsen-edn", good.toString())).isZero();
    assertThat(run("--format", "jepsen-edn", "--unpartitioned", good.toString())).isZero();
    assertThat(run("--format", "jepsen-edn", bad.toString())).isEqualTo(1);
    assertThat(errors.toString(StandardCharsets.UTF_8)).contains("partition 1: ", "1 holds 6");
  }

  @Test
  void theMeaningOfAFailedCasCanBeChosen() throws IOException {
    String cas = LEGAL.replace("1\t:invoke\t:read\tnil", "1\t:invoke\t:cas\t[1 2]");
    cas = cas.replace("1\t:ok\t:read\t1", "1\t:fail\t:cas\t[1 2]");
    String file = Files.writeString(directory.resolve("cas.log"), cas).toString();
    assertThat(run("--format", "jepsen", file)).isEqualTo(1);
    assertThat(run("--format", "jepsen", "--failed-cas", "no-effect", file)).isZero();
    assertThat(run("--format", "jepsen", "--failed-cas", "sometimes", file)).isEqualTo(2);
    assertThat(run("--failed-cas", "no-effect", file)).isEqualTo(2);
  }

  @Test
  void thePageHoldsTheCounterexampleAndLoadsNothing() throws IOException {
    Path bad = Files.writeString(directory.resolve("<script>.log"), STALE);
    Path page = directory.resolve("page.html");
    assertThat(run("--format", "jepsen", "--html", page.toString(), bad.toString())).isEqualTo(1);
    assertThat(Files.readString(page))
        .contains("read -\\u003e nothing", "none of which can be dropped")
        .doesNotContain("@DATA@", "src=", "href=", "<script>.log");
  }

  @Test
  void aPictureThatCannotBeWrittenHidesNoVerdict() throws IOException {
    Path good = Files.writeString(directory.resolve("good.log"), LEGAL);
    Path bad = Files.writeString(directory.resolve("bad.log"), STALE);
    String nowhere = directory.resolve("missing").resolve("page.html").toString();
    assertThat(run("--format", "jepsen", "--html", nowhere, bad.toString())).isEqualTo(1);
    assertThat(run("--format", "jepsen", "--html", nowhere, good.toString())).isEqualTo(2);
    assertThat(out.toString(StandardCharsets.UTF_8))
        .isEqualTo("%s violation%n%s linearizable%n".formatted(bad, good));
    assertThat(errors.toString(StandardCharsets.UTF_8)).contains("cannot write " + nowhere);
  }

  @Test
  void theDrawingIsOfTheViolationAlone() throws IOException {
    Path good = Files.writeString(directory.resolve("good.log"), LEGAL);
    Path bad = Files.writeString(directory.resolve("bad.log"), STALE);
    Path drawing = directory.resolve("violation.svg");
    assertThat(run("--format", "jepsen", "--svg", drawing.toString(), good.toString())).isZero();
    assertThat(drawing).doesNotExist();
    assertThat(run("--format", "jepsen", "--svg", drawing.toString(), bad.toString())).isOne();
    assertThat(Files.readString(drawing)).startsWith("<svg").contains("read -&gt; nothing");
  }

  @Test
  void aWrongCommandLineIsExplained() {
    assertThat(run()).isEqualTo(2);
    assertThat(run("--model", "kv", "--format", "jepsen", "x")).isEqualTo(2);
    assertThat(run("--format")).isEqualTo(2);
    assertThat(run("--millis", "soon", "x")).isEqualTo(2);
    assertThat(run("--surprise")).isEqualTo(2);
    assertThat(errors.toString(StandardCharsets.UTF_8))
        .contains(
            "no history file given",
            "model register, not of kv",
            "--format needs a value",
            "--millis soon is not a whole number in 1..",
            "usage: check");
    assertThat(run("--help")).isZero();
  }

  private int run(String... arguments) {
    return CheckCommand.run(
        List.of(arguments),
        new PrintStream(out, true, StandardCharsets.UTF_8),
        new PrintStream(errors, true, StandardCharsets.UTF_8));
  }
}
