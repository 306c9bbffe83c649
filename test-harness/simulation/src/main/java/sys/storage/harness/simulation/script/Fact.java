package sys.storage.harness.simulation.script;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.raft.core.Role;

/** A condition on the cluster's current state that a scenario can expect or wait for. */
public sealed interface Fact {

  /** The other fact does not hold. */
  record Not(Fact fact) implements Fact {}

  /**
   * The member is a leader.
   *
   * @param term the term that it must lead; empty for any term
   */
  record Leads(String node, OptionalLong term) implements Fact {}

  /** Some member is leader, and no other member leads a higher term. */
  record SomebodyLeads() implements Fact {}

  record RoleIs(String node, Role role) implements Fact {}

  /** The member's vote in its current term, according to its latest durable write. */
  record Voted(String node, Optional<String> candidate) implements Fact {}

  record MeasureIs(Measure measure, String node, Comparison comparison, long value)
      implements Fact {}

  /** The configuration in force at a node. */
  record Configured(
      String node, List<MemberName> voters, List<MemberName> outgoing, List<MemberName> learners)
      implements Fact {
    public Configured {
      voters = List.copyOf(voters);
      outgoing = List.copyOf(outgoing);
      learners = List.copyOf(learners);
    }
  }

  /** The node knows its configuration to be committed. */
  record ConfigurationCommitted(String node) implements Fact {}

  /**
   * @param term the term of the entry; empty if the log must not contain the entry
   */
  record EntryIs(String node, long index, OptionalLong term) implements Fact {}

  /** What the state machine of a node holds. */
  record ValueIs(String node, int key, long value) implements Fact {}

  /** The state machines have executed the same entries and are equal. */
  record SameState(List<String> nodes) implements Fact {
    public SameState {
      nodes = List.copyOf(nodes);
    }
  }

  record ProcessIs(String node, ProcessState state) implements Fact {}

  /** The node would answer a read under its lease. */
  record HasLease(String node) implements Fact {}

  /** The leader on {@code node} considers the member caught up enough to become a voter. */
  record CaughtUp(MemberName member, String node) implements Fact {}

  /** The number of matching messages that hold steps are holding back. */
  record Held(Traffic traffic, Comparison comparison, long count) implements Fact {}

  /**
   * The outcome of the last request of a client or caller.
   *
   * @param who a client, or the caller of an admin call
   */
  record OutcomeIs(String who, Outcome outcome) implements Fact {}

  /** Every member of the leader's configuration has applied the leader's whole log. */
  record Converged() implements Fact {}

  /** The operator has nothing to do, and the configuration is the wanted one. */
  record Settled() implements Fact {}

  /**
   * The background clients have had enough writes acknowledged since the last {@code calm} step.
   *
   * @param writes the minimum number of writes
   */
  record Served(long writes) implements Fact {}

  /** No client in the background waits for an answer. */
  record ClientsIdle() implements Fact {}

  /** See {@link MeasureIs}. */
  enum Measure {
    TERM,
    COMMIT,
    APPLIED,
    DURABLE,
    FIRST,
    LAST,
    SNAPSHOT,
    CONFIGURATION_INDEX,
    EPOCH,
    /** The number of fsyncs that hang on a held disk. */
    HELD_FSYNCS
  }

  /** See {@link MeasureIs}. */
  enum Comparison {
    EQUAL("=") {
      @Override
      public boolean holds(long left, long right) {
        return left == right;
      }
    },
    AT_LEAST(">=") {
      @Override
      public boolean holds(long left, long right) {
        return left >= right;
      }
    },
    AT_MOST("<=") {
      @Override
      public boolean holds(long left, long right) {
        return left <= right;
      }
    };

    private final String sign;

    Comparison(String sign) {
      this.sign = sign;
    }

    String sign() {
      return sign;
    }

    public abstract boolean holds(long left, long right);
  }

  /** See {@link ProcessIs}. */
  enum ProcessState {
    /** A member runs. */
    UP,
    /** A process runs, and belongs to no cluster. */
    BLANK,
    /** The process is paused. */
    PAUSED,
    DOWN
  }

  /**
   * A guarantee has been violated. This can hold only in an unsafe mode.
   *
   * @param promise such as ReadBarrier
   */
  record Violated(String promise) implements Fact {}
}
