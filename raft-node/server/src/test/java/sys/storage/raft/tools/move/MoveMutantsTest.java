package sys.storage.raft.tools.move;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.mutation.Mutant.killedBy;
import static sys.storage.harness.mutation.Mutant.mutant;
import static sys.storage.raft.server.testing.EtcdClient.bytes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sys.storage.harness.mutation.Edit;
import sys.storage.harness.mutation.Mutant;
import sys.storage.harness.mutation.MutantWorld;
import sys.storage.raft.engine.state.standby.EtcdBatch;
import sys.storage.raft.etcd.api.Event;

/** Shows that {@link LiveMoveTest} fails if the members lose what one revision wrote. */
@Tag("etcd")
class MoveMutantsTest {
  private static final Mutant.Change DROPS_A_REVISION =
      new Mutant.Change(
          "sys.storage.raft.engine.standby.etcd.EtcdCopier",
          List.of(new Edit.CallReplaced("copyBatch", "revision#3", "dropMarker")));
  private static final Mutant.Change FINDS_NO_DIFFERENCE =
      new Mutant.Change(
          "sys.storage.raft.engine.standby.etcd.EtcdComparison",
          List.of(new Edit.CallGives("conclude", "isEmpty", true)));

  /**
   * A leader compares some keys whenever it opens a watch on etcd, as after an election on a busy
   * machine. It would then find the loss before the check that each test is about.
   */
  private static final Mutant.Change TRUSTS_EACH_NEW_WATCH =
      new Mutant.Change(
          "sys.storage.raft.engine.standby.etcd.HistoryGuard",
          List.of(new Edit.CallGives("contradiction", "isEmpty", true)));

  @Test
  void theComparisonFindsADroppedRevision() {
    kill(
        mutant(
            "a dropped revision",
            "users rely on the comparison before they switch",
            killedBy("the stores differ"),
            DROPS_A_REVISION,
            TRUSTS_EACH_NEW_WATCH));
  }

  @Test
  void theClientsFindADroppedRevisionThatTheComparisonMisses() {
    kill(
        mutant(
            "a dropped revision with a blind comparison",
            "the test must not rely on the product's own checks",
            killedBy("where the watch saw"),
            DROPS_A_REVISION,
            TRUSTS_EACH_NEW_WATCH,
            FINDS_NO_DIFFERENCE));
  }

  private static void kill(Mutant mutant) {
    Consumer<Set<String>> move = MutantWorld.of(mutant, BrokenMove.class, BrokenMove.class);
    move.accept(mutant.killers());
    System.out.println("move: detected " + mutant.name());
  }

  /** Runs among the changed classes, and expects a failure with the given texts. */
  public static final class BrokenMove implements Consumer<Set<String>> {
    /** Writes another key instead, because members repair a gap or an empty revision. */
    public static void dropMarker(EtcdBatch batch, long number, List<Event> events)
        throws IOException {
      if (events.getFirst().getKv().getKey().equals(bytes(Move.MARKER))) {
        Event.Builder filler = events.getFirst().toBuilder();
        filler.getKvBuilder().setKey(bytes("~outside-the-clients-range"));
        batch.revision(number, List.of(filler.build()));
      } else {
        batch.revision(number, events);
      }
    }

    @Override
    public void accept(Set<String> texts) {
      try {
        var site = new Site(Plan.withoutFaults());
        assertThatThrownBy(() -> Move.run(site))
            .cause()
            .hasMessageContaining(Move.MARKER)
            .hasMessageContainingAll(texts.toArray(String[]::new));
        site.delete();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
