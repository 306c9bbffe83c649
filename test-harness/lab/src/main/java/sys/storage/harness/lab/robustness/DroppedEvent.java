package sys.storage.harness.lab.robustness;

import sys.storage.harness.testbed.laboratory.Programs;

/** A control with one {@link EventDroppingMember}, and with no other fault. */
record DroppedEvent() implements Story {

  @Override
  public String name() {
    return "dropped-event";
  }

  @Override
  public String title() {
    return "control: a member that drops one watch event";
  }

  /** In this traffic, each revision has exactly one event. */
  @Override
  public Traffic traffic() {
    return Traffic.KUBERNETES;
  }

  @Override
  public Expectation expectation() {
    return Expectation.EVENT_MISSING;
  }

  @Override
  public String image() {
    return Programs.EVENT_DROPPING_IMAGE;
  }

  @Override
  public String play(Stage stage) {
    stage.awaitRevision(0, 2 * EventDroppingMember.DROPPED_REVISION);
    return "member 0 drops the event of revision " + EventDroppingMember.DROPPED_REVISION;
  }
}
