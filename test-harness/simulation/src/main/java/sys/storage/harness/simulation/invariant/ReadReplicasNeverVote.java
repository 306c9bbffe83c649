package sys.storage.harness.simulation.invariant;

import java.util.Collection;
import java.util.stream.Stream;
import sys.storage.harness.model.StoredResource;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.Entry;
import sys.storage.raftcluster.operator.workload.Names;

/**
 * No configuration has a read replica as an incoming or outgoing voter. A read replica's data may
 * vanish with its pod at any time, so a majority that included it could lose acknowledged entries.
 */
final class ReadReplicasNeverVote extends Invariant {

  private static final Names NAMES = new Names(StoredResource.NAME);

  @Override
  protected void turned(Turn turn) {
    if (!turn.leads()) {
      return;
    }
    for (Entry entry : turn.appended()) {
      if (entry.kind() == Entry.Kind.CONFIGURATION) {
        Configuration now =
            turn.member().memory().configurationBefore(entry.index() + 1).configuration();
        require(
            Stream.of(now.voters(), now.outgoing())
                .flatMap(Collection::stream)
                .map(MemberId::name)
                .noneMatch(name -> NAMES.readOrdinal(name).isPresent()),
            turn.member(),
            "a read replica votes in %s",
            now);
      }
    }
  }
}
