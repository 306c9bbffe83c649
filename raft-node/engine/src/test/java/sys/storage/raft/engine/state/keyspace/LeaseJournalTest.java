package sys.storage.raft.engine.state.keyspace;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeaseJournalTest {

  private final LeaseJournal journal = new LeaseJournal(3);

  @Test
  void aReaderGetsAllItsUnreadChangesOrNone() {
    LeaseJournal.Position position = journal.since(LeaseJournal.Position.NONE).end();
    long id = 0;
    for (int count : List.of(0, 1, 3, 4, 0, 2, 9, 3)) {
      var unread = new ArrayList<Long>();
      while (unread.size() < count) {
        journal.add(++id);
        unread.addFirst(id);
      }
      LeaseJournal.Changes changes = journal.since(position);
      assertThat(changes.ids()).isEqualTo(count <= 3 ? Optional.of(unread) : Optional.empty());
      position = changes.end();
    }
  }

  @Test
  void aPositionFromAReplacedStateIsUnknown() {
    LeaseJournal.Position other = new LeaseJournal(3).since(LeaseJournal.Position.NONE).end();
    assertThat(journal.since(other).ids()).isEmpty();
  }
}
