package sys.storage.harness.kubernetes.api.apply;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.harness.kubernetes.json.Json;

class JsonMergePatchTest {
  /** The table of RFC 7386, appendix A. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {"a":"b"} | {"a":"c"} | {"a":"c"}
          {"a":"b"} | {"b":"c"} | {"a":"b","b":"c"}
          {"a":"b"} | {"a":null} | {}
          {"a":"b","b":"c"} | {"a":null} | {"b":"c"}
          {"a":["b"]} | {"a":"c"} | {"a":"c"}
          {"a":"c"} | {"a":["b"]} | {"a":["b"]}
          {"a":{"b":"c"}} | {"a":{"b":"d","c":null}} | {"a":{"b":"d"}}
          {"a":[{"b":"c"}]} | {"a":[1]} | {"a":[1]}
          ["a","b"] | ["c","d"] | ["c","d"]
          {"a":"b"} | ["c"] | ["c"]
          {"a":"foo"} | null | null
          {"a":"foo"} | "bar" | "bar"
          {"e":null} | {"a":1} | {"e":null,"a":1}
          [1,2] | {"a":"b","c":null} | {"a":"b"}
          {} | {"a":{"bb":{"ccc":null}}} | {"a":{"bb":{}}}
          """)
  void patchesMergeAsTheStandardSays(String target, String patch, String result) {
    assertThat(JsonMergePatch.apply(Json.parse(target), Json.parse(patch)))
        .isEqualTo(Json.parse(result));
  }
}
