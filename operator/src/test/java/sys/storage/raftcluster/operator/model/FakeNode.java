package sys.storage.raftcluster.operator.model;

import java.time.Instant;
import java.util.Optional;

/** A Kubernetes node. */
final class FakeNode {

  /** The state of the machine, which Kubernetes learns late. */
  enum State {
    WORKING,
    /** The kubelet neither reports, nor starts or stops pods. Running processes continue. */
    HUNG,
    DEAD
  }

  final String name;
  final Optional<String> zone;
  State state = State.WORKING;
  boolean cordoned;

  /** The steps since the kubelet's last report. */
  int silentFor;

  /** The Node's condition {@code Ready}. */
  boolean ready = true;

  /** When {@link #ready} last changed. */
  Instant since;

  FakeNode(String name, Optional<String> zone, Instant since) {
    this.name = name;
    this.zone = zone;
    this.since = since;
  }

  boolean works() {
    return state == State.WORKING;
  }

  @Override
  public String toString() {
    return name + zone.map(it -> " in " + it).orElse("");
  }
}
