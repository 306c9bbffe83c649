package sys.storage.raft.engine.resources.fairness;

import java.util.Map;
import java.util.Optional;

/**
 * A limit of one member, with its size and its holders. Thread-safe.
 *
 * @param most the size of the limit
 */
public record Allowance(Limit limit, long most, Ledger ledger) {

  /** Creates an allowance of which nothing is taken. */
  public Allowance(Limit limit, long most) {
    this(limit, most, new Ledger());
  }

  /** Takes one, or returns the reason for the refusal. */
  public Optional<String> take(Holder holder) {
    return ledger.tryAdd(most, holder, 1) ? Optional.empty() : Optional.of(refusal(holder));
  }

  public void giveBack(Holder holder) {
    ledger.add(holder, -1);
  }

  public String refusal(Holder holder) {
    return limit.refusal(holder, ledger.heldBy(holder), most);
  }

  public double usedRatio() {
    return (double) ledger.total() / most;
  }

  /** Returns the largest holder with its amount. */
  public Optional<Map.Entry<Holder, Long>> largest() {
    return ledger.byHolder().entrySet().stream().max(Map.Entry.comparingByValue());
  }
}
