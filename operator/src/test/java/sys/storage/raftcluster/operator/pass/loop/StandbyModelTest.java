package sys.storage.raftcluster.operator.pass.loop;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sys.storage.raftcluster.operator.model.Switches;

@Tag("long")
class StandbyModelTest {

  @Test
  void theRulesHoldAndAClusterThatIsLeftAloneReachesItsRole() {
    LongStream.rangeClosed(1, 200).forEach(seed -> new Switches(seed).play());
  }
}
