package sys.storage.raft.tools.move;

import java.io.IOException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Moves a store from a real etcd and back. Run it with {@code make test-move ETCD_BIN=FILE}. */
@Tag("etcd")
class LiveMoveTest {
  static LongStream seeds() {
    long first = Long.getLong("move.first", 1);
    return LongStream.range(first, first + Long.getLong("move.seeds", 1));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void clientsSeeOneStore(long seed) throws IOException, InterruptedException {
    System.out.printf("move: seed %d passed: %s%n", seed, Move.run(new Site(Plan.of(seed))));
  }
}
