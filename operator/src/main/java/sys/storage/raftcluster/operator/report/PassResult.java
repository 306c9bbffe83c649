package sys.storage.raftcluster.operator.report;

import java.time.Duration;
import sys.storage.raftcluster.operator.plan.Action;
import sys.storage.raftcluster.operator.plan.Outcome;

/** The action that one pass chose, its outcome, and the longest delay until the next pass. */
public record PassResult(Action action, Outcome outcome, Duration comeBackAfter) {}
