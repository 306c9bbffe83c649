package sys.storage.raft.client.admin;

import static org.assertj.core.api.Assertions.assertThatCode;

import java.lang.reflect.RecordComponent;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeStatusTest {

  /** A new component replaces the record's constructor, which users' programs may call. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({"28b8301, 18", "9b0511d4, 21", "8df3dd63, 23"})
  void theConstructorOfEachReleaseStillExists(String release, int components) {
    Class<?>[] types =
        Stream.of(NodeStatus.class.getRecordComponents())
            .limit(components)
            .map(RecordComponent::getType)
            .toArray(Class<?>[]::new);

    assertThatCode(() -> NodeStatus.class.getConstructor(types))
        .as(release)
        .doesNotThrowAnyException();
  }
}
