package sys.storage.raft.client.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Who is asked first, by what was learned of each member. */
class ReadersTest {

  private static final URI A = URI.create("http://a:8080");
  private static final URI B = URI.create("http://b:8080");
  private static final URI C = URI.create("http://c:8080");
  private static final long MILLISECOND = 1_000_000;
  private static final long SECOND = 1_000 * MILLISECOND;

  private final AtomicLong now = new AtomicLong();

  private Readers readers(ReadPreference preference) {
    return new Readers(List.of(A, B, C), preference, now::get);
  }

  private static URI first(Readers readers) {
    return readers.inOrder().getFirst();
  }

  @Test
  void allAnswerInTurn() {
    Readers readers = readers(new ReadPreference.Any());
    assertThat(IntStream.range(0, 6).mapToObj(_ -> first(readers)))
        .containsExactly(A, B, C, A, B, C);
  }

  @Test
  void aFailedMemberIsAskedLastForAWhile() {
    Readers readers = readers(new ReadPreference.Any());
    readers.failed(B);
    assertThat(IntStream.range(0, 6).mapToObj(_ -> readers.inOrder()))
        .allSatisfy(order -> assertThat(order).hasSize(3).endsWith(B));

    now.addAndGet(6 * SECOND);
    assertThat(IntStream.range(0, 3).mapToObj(_ -> first(readers))).contains(B);
  }

  @Test
  void theNearestAnswersAndTheOthersAreMeasuredAgain() {
    Readers readers = readers(new ReadPreference.Nearest());
    readers.answered(A, 9 * MILLISECOND);
    readers.answered(B, MILLISECOND);
    readers.answered(C, 5 * MILLISECOND);
    assertThat(IntStream.range(0, 9).mapToObj(_ -> first(readers))).containsOnly(B);

    now.addAndGet(11 * SECOND);
    assertThat(IntStream.range(0, 3).mapToObj(_ -> first(readers)))
        .as("each is measured once")
        .containsExactlyInAnyOrder(A, B, C);
  }

  @Test
  void oneSlowAnswerMovesNobody() {
    Readers readers = readers(new ReadPreference.Nearest());
    readers.answered(A, 9 * MILLISECOND);
    readers.answered(B, MILLISECOND);
    readers.answered(C, 9 * MILLISECOND);
    readers.answered(B, 20 * MILLISECOND);
    assertThat(first(readers)).isEqualTo(B);
  }

  @Test
  void replicasComeBeforeTheOtherMembers() {
    Readers readers =
        readers(new ReadPreference.ReplicasFirst(List.of(URI.create("http://r:8080"))));
    assertThat(readers.inOrder()).startsWith(URI.create("http://r:8080")).hasSize(4);

    readers.failed(URI.create("http://r:8080"));
    assertThat(readers.inOrder()).endsWith(URI.create("http://r:8080"));
  }

  @Test
  void aPreferenceForReplicasNamesThem() {
    assertThatThrownBy(() -> new ReadPreference.ReplicasFirst(List.of()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("replicas is empty");
  }
}
