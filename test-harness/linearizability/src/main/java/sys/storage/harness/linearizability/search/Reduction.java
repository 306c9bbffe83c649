package sys.storage.harness.linearizability.search;

import java.util.EnumSet;
import java.util.Set;

/**
 * Rules that reduce the search without changing its verdict. Each rule can be switched off, and the
 * tests compare the verdicts with those of a brute-force search.
 *
 * <p>In these comments, "now" is a configuration of the search: some operations have been placed in
 * the order, they result in a state, and the rest must follow. A required operation got a response.
 * An optional operation has an unknown outcome. An operation is at its deadline when all operations
 * that return before it are placed.
 */
public enum Reduction {

  /**
   * A required read-only operation is placed immediately if real time allows it and it is legal
   * now. The search tries no alternative.
   *
   * <p>Proof: take any valid order of the rest, and move the operation to the front. No state
   * changes, so everything stays legal. Real time allows the operation now, so no real-time
   * constraint is broken.
   *
   * <p>The operation must <em>never</em> change the state. A write of the current value does not
   * qualify, because at a later position it could overwrite a different value.
   */
  READS_AT_ONCE,

  /** An optional read-only operation is dropped, because any order stays legal without it. */
  UNKNOWN_READS,

  /**
   * Equal optional operations are used in call order. If an order uses the later of two such
   * operations first, or uses only the later one, swap them. They differ only in their call times,
   * and the earlier one is allowed wherever the later one is.
   */
  EQUAL_UNKNOWNS,

  /** An optional operation is not placed where it would leave the state unchanged. */
  IDLE_UNKNOWNS,

  /**
   * A dominated configuration is pruned. Take two configurations with the same placed required
   * operations and the same state. The first dominates if it has used a subset of the second's
   * optional operations, and covers at least as much (see {@link #LATE_WRITES}). Whatever can
   * follow the second can then follow the first.
   */
  DOMINANCE,

  /**
   * Overwrites are placed as late as possible. An overwrite is always legal and replaces the whole
   * state. If another overwrite follows it directly, no operation sees it. Such an overwrite can be
   * hidden directly before any overwrite that real time allows it to precede. The search therefore
   * does not branch on where to hide it:
   *
   * <ul>
   *   <li>An overwrite is placed before its deadline only if an open non-overwrite is legal
   *       directly after it. The same applies to an optional operation.
   *   <li>An overwrite at its deadline is placed then. If another overwrite has been placed since
   *       its call, it is <em>covered</em>. It may then be hidden directly before the last such
   *       overwrite instead, which leaves the state unchanged.
   * </ul>
   *
   * <p>Proof: take a valid order L of the rest. Call an overwrite in L visible if a non-overwrite
   * follows it directly. Place L's non-overwrites in turn, each together with the visible overwrite
   * before it, if any. Defer the invisible overwrites until their deadlines. Before each step,
   * first place all invisible overwrites that are at their deadline and earlier in L.
   *
   * <p>Such an overwrite from an earlier block of consecutive overwrites is covered, because the
   * visible overwrite of its block was placed while it was open. (The operation that was then at
   * its deadline is later in L, so the invisible overwrite had been called by then.) One from the
   * current block that is not covered is placed with its effect. No operation sees that effect:
   * either the block's visible overwrite is still to come, or no non-overwrite follows in L.
   * Optional operations that no operation sees are omitted.
   */
  LATE_WRITES,

  /**
   * The search abandons a configuration if the model knows that one of the next required operations
   * can never become legal from its state. Every required operation must be placed, so no valid
   * order is missed.
   */
  LOST_STATES,

  /**
   * The most promising alternatives are tried first: the operation at its deadline, then the
   * operations that make it legal, then the others by return time, and optional operations last.
   * This changes only the order of the search.
   */
  PROMISING_FIRST,

  /**
   * Unknown operations are used sparingly. One is placed only if the operation at its deadline is
   * illegal, the unknown operation makes it legal, and no required operation does. Most unknown
   * operations are not needed. Without this rule, each of them would multiply the work that the
   * search does before it revises an earlier wrong choice.
   *
   * <p>If no order can be continued this way, the search backtracks by a number of returns. Up to
   * the point of failure, it then allows any unknown operation after which an open required
   * operation is legal. After each further failure, it backtracks twice as far (compare Harvey and
   * Ginsberg, "Limited discrepancy search", 1995). If the search fails from the very beginning, it
   * runs once more without restrictions.
   *
   * <p>A visited configuration prunes another only if it allowed unknown operations up to the same
   * return or a later one. No order is therefore missed because an operation was held back, and
   * only the order of the search changes.
   */
  SPARING_UNKNOWNS;

  public static Set<Reduction> all() {
    return EnumSet.allOf(Reduction.class);
  }
}
