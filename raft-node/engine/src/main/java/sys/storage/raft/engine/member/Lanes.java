package sys.storage.raft.engine.member;

import java.util.concurrent.Executor;

/** The lanes and clocks of a member: threads and system clocks, or the simulator's virtual time. */
public interface Lanes {

  /** For the protocol core. */
  Lane loop();

  /** For the log. */
  Lane disk();

  /** For the state machine. */
  Lane execution();

  /** For snapshots, which may take long. */
  Lane snapshots();

  /** Runs tasks that are not urgent, such as preparing a log segment in advance. */
  Executor background();

  /** The monotonic clock. */
  long nanos();

  /** The CPU time of the calling thread; a constant if it cannot be measured. */
  long threadCpuNanos();

  /** The wall clock, since 1970. */
  long wallNanos();
}
