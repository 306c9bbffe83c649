package sys.storage.harness.linearizability.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Histories of every data type, from a file to the exit code. */
class DataTypesTest {

  private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
  private final Path directory;

  DataTypesTest(@TempDir Path directory) {
    this.directory = directory;
  }

  /**
   * @param operations one after the other, each as {@code f[ARGUMENT]=ANSWER}; the argument and the
   *     answer are fields without the braces around them
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          register | write["value":"1"]; read[]="value":"1"                          | 0
          register | write["value":"1"]; read[]                                      | 1
          register | write["value":"1"]; cas["expected":"1","value":"2"]="applied":true; read[]="value":"2"  | 0
          register | write["value":"1"]; cas["expected":"2","value":"3"]="applied":true                      | 1
          queue    | enqueue["value":"a"]; enqueue["value":"b"]; dequeue[]="value":"a"; dequeue[]="value":"b"; dequeue[] | 0
          queue    | enqueue["value":"a"]; enqueue["value":"b"]; dequeue[]="value":"b"                       | 1
          set      | add["value":"a"]; add["value":"b"]; remove["value":"a"]; read[]="values":["b"]          | 0
          set      | add["value":"a"]; read[]="values":[]                                                    | 1
          lock     | acquire[]="applied":true; release[]="applied":true; acquire["value":"x"]="applied":true | 0
          lock     | acquire["value":"x"]="applied":true; acquire["value":"y"]="applied":true                | 1
          list     | append["value":"a"]; append["value":"a"]; read[]="values":["a","a"]                     | 0
          list     | append["value":"a"]; append["value":"b"]; read[]="values":["b","a"]                     | 1
          """)
  void eachTypeIsJudgedByItsModel(String model, String operations, int code) throws IOException {
    for (String key : List.of("", "\"key\":\"k\",")) {
      Path file = Files.writeString(directory.resolve("history.jsonl"), lines(operations, key));

      assertThat(run("--model", model, file.toString())).as(errors::toString).isEqualTo(code);
      assertThat(run("--model", model, "--unpartitioned", file.toString())).isEqualTo(code);
    }
  }

  @Test
  void eachKeyIsAnObjectOfItsOwn() throws IOException {
    String text =
        """
        {"time":1,"client":1,"op":1,"type":"invoke","key":"k","f":"enqueue","value":"a"}
        {"time":2,"client":1,"op":1,"type":"ok","key":"k","f":"enqueue"}
        {"time":3,"client":1,"op":2,"type":"invoke","key":"l","f":"dequeue"}
        {"time":4,"client":1,"op":2,"type":"ok","key":"l","f":"dequeue"}
        """;
    Path file = Files.writeString(directory.resolve("history.jsonl"), text);

    assertThat(run("--model", "queue", file.toString())).isZero();
    assertThat(run("--model", "queue", "--unpartitioned", file.toString())).isZero();
    Files.writeString(file, text.replace("\"key\":\"l\"", "\"key\":\"k\""));
    assertThat(run("--model", "queue", file.toString())).isEqualTo(1);
    assertThat(errors.toString(StandardCharsets.UTF_8)).contains("k: dequeue -> nothing");
  }

  @Test
  void theListsOfTwoKeysStaySeparateWithoutPartitions() throws IOException {
    String text =
        """
        {"time":1,"client":1,"op":1,"type":"invoke","key":"k","f":"append","value":"a"}
        {"time":2,"client":1,"op":1,"type":"ok","key":"k","f":"append"}
        {"time":3,"client":1,"op":2,"type":"invoke","key":"l","f":"read"}
        {"time":4,"client":1,"op":2,"type":"ok","key":"l","f":"read","values":[]}
        """;
    Path file = Files.writeString(directory.resolve("history.jsonl"), text);

    assertThat(run("--model", "list", "--unpartitioned", file.toString())).isZero();
    Files.writeString(file, text.replace("[]", "[\"a\"]"));
    assertThat(run("--model", "list", "--unpartitioned", file.toString())).isEqualTo(1);
  }

  @Test
  void anOperationOfAnotherTypeIsRefused() throws IOException {
    Path queue =
        Files.writeString(directory.resolve("queue.jsonl"), lines("enqueue[\"value\":\"a\"]", ""));

    assertThat(run("--model", "set", queue.toString())).isEqualTo(2);
    assertThat(run("--model", "stack", queue.toString())).isEqualTo(2);
    assertThat(run("--model", "queue", "--format", "porcupine", queue.toString())).isEqualTo(2);
    assertThat(errors.toString(StandardCharsets.UTF_8))
        .contains(
            "line 1: unknown operation enqueue; there are [read, add, remove]",
            "unknown model stack; the models are kv, register, queue, set, lock, list",
            "format porcupine contains operations of the model kv, not of queue");
  }

  /** Two lines for each operation of one client. */
  private static String lines(String operations, String key) {
    List<String> lines = new ArrayList<>();
    for (String operation : operations.split("; ", -1)) {
      int open = operation.indexOf('[');
      int close = operation.lastIndexOf(operation.contains("]=") ? "]=" : "]");
      int number = lines.size() / 2;
      String f = operation.substring(0, open).strip();
      lines.add(line(2 * number, number, "invoke", key, f, operation.substring(open + 1, close)));
      String answer = operation.contains("]=") ? operation.substring(close + 2).strip() : "";
      lines.add(line(2 * number + 1, number, "ok", key, f, answer));
    }
    return String.join("", lines);
  }

  private static String line(
      int time, int number, String type, String key, String f, String fields) {
    return "{\"time\":%d,\"client\":1,\"op\":%d,\"type\":\"%s\",%s%s\"f\":\"%s\"}\n"
        .formatted(time, number, type, key, fields.isEmpty() ? "" : fields + ",", f);
  }

  private int run(String... arguments) {
    return CheckCommand.run(
        List.of(arguments),
        new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8),
        new PrintStream(errors, true, StandardCharsets.UTF_8));
  }
}
