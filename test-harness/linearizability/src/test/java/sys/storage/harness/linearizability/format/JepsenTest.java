package sys.storage.harness.linearizability.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.harness.linearizability.history.Operation;
import sys.storage.harness.linearizability.history.Outcome;
import sys.storage.harness.linearizability.model.KeyValue.Input;
import sys.storage.harness.linearizability.model.KeyValue.Output;
import sys.storage.harness.linearizability.model.Register;

/** Histories as today's Jepsen writes them: its log, and history.edn with independent keys. */
class JepsenTest {

  private static final List<String> EVENTS =
      List.of(
          "0\t:invoke\t:write\t[7 1]",
          "0\t:ok\t:write\t[7 1]",
          "1\t:invoke\t:cas\t[7 [1 2]]",
          "1\t:fail\t:cas\t[7 [1 2]]\t[:precondition-failed \"expected 1, but had 3\"]",
          "2\t:invoke\t:read\t[8 nil]",
          "2\t:ok\t:read\t[8 nil]",
          "3\t:invoke\t:cas\t[8 [nil 4]]",
          "3\t:info\t:cas\t[8 [nil 4]]\t:timeout",
          ":nemesis\t:info\t:start\t{\"n1\" #{\"n2\"}}");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-01-01 10:00:00,000{GMT}\tINFO\t[jepsen worker 0] jepsen.util: ",
        "INFO [2020-04-17 14:28:24,413] jepsen worker 0 - jepsen.util ",
        "10:00 DEBUG jepsen.util:\t",
        "jepsen.util: ",
        "INFO  jepsen.util - ",
        "\u00a0INFO\u00a0jepsen.util:\u00a0",
        "",
      })
  void theLogIsReadWhateverStandsBeforeTheEvents(String prefix) {
    String file = prefix + String.join("\n" + prefix, EVENTS) + "\n";
    JepsenRegisters registers = JepsenText.registers(file, Optional.empty());
    assertThat(registers.independent()).isTrue();
    assertThat(registers.byKey().operations())
        .extracting(Operation::input)
        .containsExactly(
            new Input.Put("7", "1"),
            new Input.PutIf("7", Optional.of("1"), "2"),
            new Input.Get("8"),
            new Input.PutIf("8", Optional.empty(), "4"));
    assertThat(registers.byKey().operations())
        .extracting(Operation::outcome)
        .containsExactly(
            new Outcome.Ok<>(new Output.Done()),
            new Outcome.Fail<>("[:precondition-failed \"expected 1, but had 3\"]"),
            new Outcome.Ok<>(new Output.Value(Optional.empty())),
            new Outcome.Info<>(":timeout"));
  }

  @Test
  void otherMessagesOfTheLogArePassedOver() {
    String file =
        """
        INFO [jepsen test runner] jepsen.core: 1 :ok :read 5
        INFO [jepsen node n1] jepsen.util: Waiting for port 2379
        INFO [jepsen worker 0] jepsen.util: 0 :invoke :read nil
        java.net.SocketTimeoutException: Read timed out
        INFO [jepsen worker 0] jepsen.util: 0 :ok :read nil
        """;
    assertThat(JepsenText.read(file).operations())
        .extracting(Operation::outcome)
        .containsExactly(new Outcome.Ok<>(new Register.Output.Value(Optional.empty())));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jepsen.util: 0 ok :read 1",
        "jepsen.util: 0 :ok",
        "jepsen.util: 0 :done :read 1",
        "jepsen.util: 1 :ok :read 1",
        "jepsen.util: 0 :ok :write 1",
        "jepsen.util: 0 :ok :read [1",
        "jepsen.util: 1 :invoke :read [0 nil]",
        "jepsen.util: 1 :invoke :cas 5",
        "jepsen.util: 1 :invoke :txn [[:r 1 nil]]",
      })
  void anEventThatIsNotUnderstoodIsRefusedWithItsNumber(String line) {
    assertThatThrownBy(() -> JepsenText.read("jepsen.util: 0 :invoke :read nil\n" + line + "\n"))
        .isInstanceOf(FormatException.class)
        .hasMessageContaining("line 2");
  }

  @Test
  void aFailedCasMeansWhatTheFileMeansOrTheReaderSays() {
    String events = "0 :invoke :cas [1 2]\n%s0 :fail :cas [1 2]\n";
    var unequal = new Outcome.Ok<>(new Output.Applied(false));
    var nothing = new Outcome.Fail<Output>("failed");
    assertThat(outcome("jepsen.util - ", events, Optional.empty())).isEqualTo(unequal);
    assertThat(outcome("jepsen.util: ", events, Optional.empty())).isEqualTo(nothing);
    assertThat(outcome("", events, Optional.empty())).isEqualTo(nothing);
    assertThat(outcome("jepsen.util - ", events, Optional.of(FailedCas.NO_EFFECT)))
        .isEqualTo(nothing);
    assertThat(outcome("jepsen.util: ", events, Optional.of(FailedCas.UNEQUAL))).isEqualTo(unequal);
  }

  private static Outcome<Output> outcome(
      String logger, String events, Optional<FailedCas> failedCas) {
    return JepsenText.registers(logger + events.formatted(logger), failedCas)
        .byKey()
        .operations()
        .getFirst()
        .outcome();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[7 %s]",
        "#jepsen.independent/tuple [7 %s]",
        "#clojure.lang.MapEntry{:k 7 :v %s}"
      })
  void independentKeysOfHistoryEdnAreKept(String tuple) {
    String file =
        """
        #jepsen.history.Op{:process 0, :type :invoke, :f :cas, :value %1$s}
        #jepsen.history.Op{:process 0, :type :ok, :f :cas, :value %1$s}
        {:process :nemesis, :type :info, :f :start, :value nil}
        {:process 1, :type :invoke, :f :read, :value %2$s}
        {:process 1, :type :ok, :f :read, :value %3$s}
        """
            .formatted(tuple.formatted("[1 2]"), tuple.formatted("nil"), tuple.formatted("2"));
    JepsenRegisters registers = JepsenEdn.registers(file, FailedCas.NO_EFFECT);
    assertThat(registers.byKey().operations())
        .extracting(Operation::input)
        .containsExactly(new Input.PutIf("7", Optional.of("1"), "2"), new Input.Get("7"));
    assertThat(registers.byKey().operations().getLast().output())
        .contains(new Output.Value(Optional.of("2")));
    assertThatThrownBy(() -> JepsenEdn.read(file))
        .isInstanceOf(FormatException.class)
        .hasMessageContaining("independent keys");
  }

  @Test
  void anAnswerWithoutTheKeyOfItsCallIsRefused() {
    String call = "{:process 0, :type :invoke, :f :read, :value [7 nil]}\n";
    for (String answer : List.of("[8 1]", "1", "nil")) {
      assertThatThrownBy(() ->
              JepsenEdn.registers(
                  call + "{:process 0, :type :ok, :f :read, :value %s}\n".formatted(answer),
                  FailedCas.NO_EFFECT))
          .isInstanceOf(FormatException.class)
          .hasMessageStartingWith("line 2: ");
    }
  }

  @Test
  void eventsAreInTheOrderOfTheFileWhenOneHasNoTime() {
    var operations =
        JepsenEdn.read(
                """
                [{:process 0, :type :invoke, :f :write, :value 1, :time 900}
                 {:process 0, :type :ok, :f :write, :value 1} {:process 0, :type :invoke, :f :read}]
                """)
            .operations();
    assertThat(operations).extracting(Operation::callTime).containsExactly(1L, 3L);
    assertThat(operations.getFirst().returnTime()).isEqualTo(2);
  }

  @Test
  void nilMayBeWrittenAgain() {
    JepsenRegisters registers =
        JepsenEdn.registers(
            """
            {:process 0, :type :invoke, :f :write, :value nil}
            {:process 1, :type :invoke, :f :cas, :value [1 nil]}
            """,
            FailedCas.NO_EFFECT);
    assertThat(registers.isOne()).isFalse();
    assertThat(registers.byKey().operations())
        .extracting(Operation::input)
        .containsExactly(new Input.Delete("register"), new Input.DeleteIf("register", "1"));
  }

  @Test
  void anEventWithoutItsEndIsRefusedUnlessTheWriterDiedThere() {
    String whole = "{:process 0, :type :invoke, :f :read}\n";
    String torn = "{:process 0, :type :ok, :f :read, :value 1";
    assertThat(JepsenEdn.read(whole + torn).operations())
        .singleElement()
        .matches(Operation::isInfo);
    assertThatThrownBy(() -> JepsenEdn.read(whole + torn + "\n" + whole.strip()))
        .isInstanceOf(FormatException.class)
        .hasMessageStartingWith("line 2: ");
  }

  @Test
  void anAnswerWithoutACallAndWithoutAKeyIsRefused() {
    String file =
        """
        {:process 0, :type :invoke, :f :read, :value [7 nil]}
        {:process 1, :type :ok, :f :read, :value 1}
        """;
    assertThatThrownBy(() -> JepsenEdn.registers(file, FailedCas.NO_EFFECT))
        .isInstanceOf(FormatException.class)
        .hasMessageStartingWith("line 2: ");
  }
}
