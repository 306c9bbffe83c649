package sys.storage.harness.simulation.invariant;

/**
 * A member reports that a command will never take effect only after an entry is committed at the
 * command's index. Until then, another member may hold the command and commit it as a later leader
 * (section 3.6.2, figure 3.7).
 */
final class SupersededIsFinal extends Invariant {

  private final History history;

  SupersededIsFinal(History history) {
    this.history = history;
  }

  @Override
  protected void superseded(MemberHistory member, long index) {
    require(
        history.committed(index).isPresent(),
        member,
        "reports that the command at %d has no effect, but nothing is committed there yet",
        index);
  }
}
