package sys.storage.raftcluster.operator.pass.report;

import java.time.Duration;
import sys.storage.raftcluster.operator.pass.plan.Action;
import sys.storage.raftcluster.operator.pass.plan.Outcome;

/** The action that one pass chose, its outcome, and the longest delay until the next pass. */
public record PassResult(Action action, Outcome outcome, Duration comeBackAfter) {}
