package sys.storage.raft.engine.state.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeyRangeTest {
  @Test
  void hasOnlyOneKeyIfItsEndDirectlyFollowsItsStart() {
    List<Key> keys = Stream.of("a", "a\0", "a\0\0", "a\1", "b", "b\0").map(Key::of).toList();
    for (Key from : keys) {
      for (Key to : keys) {
        assertThat(new KeyRange(Optional.of(from), Optional.of(to)).onlyKey())
            .isEqualTo(Optional.of(from).filter(it -> it.next().equals(to)));
      }
      assertThat(new KeyRange(Optional.of(from), Optional.empty()).onlyKey()).isEmpty();
    }
  }
}
