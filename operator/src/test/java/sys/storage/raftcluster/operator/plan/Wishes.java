package sys.storage.raftcluster.operator.plan;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import sys.storage.raftcluster.api.SafetyMode;
import sys.storage.raftcluster.operator.workload.Names;

/** The part of a scene that the user decides: three members, unless a method says otherwise. */
abstract class Wishes {

  static final Names NAMES = new Names("demo");

  private int wanted = 3;
  private int maxParallel = 1;
  private SafetyMode mode = SafetyMode.SAFE;
  private boolean paused;
  private boolean retain;
  private boolean restores;
  private AnnotationRequests requests = AnnotationRequests.NONE;
  private Optional<String> formerDisks = Optional.empty();
  private Optional<String> servingMember = Optional.empty();

  abstract Scene itself();

  Scene wanted(int count) {
    wanted = count;
    return itself();
  }

  Scene replaces(String request) {
    requests =
        new AnnotationRequests(
            Optional.of(request), Optional.empty(), false, requests.forceNewCluster());
    return itself();
  }

  Scene forces(String request) {
    requests =
        new AnnotationRequests(
            requests.replaceMember(), Optional.empty(), false, Optional.of(request));
    return itself();
  }

  /** The operator has listed the claims of these ordinals. */
  Scene formerDisks(int... ordinals) {
    return formerDisks(
        String.join(
            ",", IntStream.of(ordinals).mapToObj(it -> SceneObjects.claim(it).uid()).toList()));
  }

  Scene formerDisks(String uids) {
    formerDisks = Optional.of(uids);
    return itself();
  }

  Scene servedBy(int ordinal) {
    servingMember = Optional.of(NAMES.pod(ordinal));
    return itself();
  }

  Scene maxParallel(int count) {
    maxParallel = count;
    return itself();
  }

  Scene mode(SafetyMode other) {
    mode = other;
    return itself();
  }

  Scene paused() {
    paused = true;
    return itself();
  }

  Scene restores() {
    restores = true;
    return itself();
  }

  Scene retainsStorage() {
    retain = true;
    return itself();
  }

  /** A manifest requests a replacement, and the operator has recorded this progress. */
  Scene declares(String request, String note) {
    requests =
        new AnnotationRequests(
            Optional.of(request),
            Optional.of(note).filter(text -> !text.isEmpty()),
            true,
            requests.forceNewCluster());
    return itself();
  }

  DesiredState desired() {
    return new DesiredState(
        NAMES,
        wanted,
        mode,
        maxParallel,
        Duration.ofSeconds(60),
        1 << 30,
        paused,
        retain,
        restores,
        new AnnotationRequests(
            requests.replaceMember(),
            requests.replacement(),
            requests.declared(),
            requests.forceNewCluster(),
            requests.healing(),
            formerDisks,
            servingMember));
  }
}
