package sys.storage.harness.simulation.invariant;

/** A leader steps down once a committed configuration removes it as a voter (section 4.2.2). */
final class RemovedLeaderStepsDown extends Invariant {

  @Override
  protected void turned(Turn turn) {
    if (turn.leads()) {
      require(
          !turn.after().configurationCommitted()
              || turn.after().configuration().isVoter(turn.member().id()),
          turn.member(),
          "leads term %d outside the committed configuration %d",
          turn.after().term(),
          turn.after().configurationIndex());
    }
  }
}
