package sys.storage.raftcluster.operator.pass.plan;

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
  private Command replace = Command.none(Command.Kind.REPLACE_MEMBER);
  private Command force = Command.none(Command.Kind.FORCE_NEW_CLUSTER);
  private Optional<String> formerDisks = Optional.empty();
  private Optional<String> servingMember = Optional.empty();

  private Optional<String> confirmed = Optional.empty();

  abstract Scene itself();

  Scene confirms(String code) {
    confirmed = Optional.of(code);
    return itself();
  }

  Scene wanted(int count) {
    wanted = count;
    return itself();
  }

  Scene replaces(String request) {
    replace = new Command(replace.kind(), Optional.of(request), false, Optional.empty());
    return itself();
  }

  Scene forces(String request) {
    force = new Command(force.kind(), Optional.of(request), false, Optional.empty());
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
    replace =
        new Command(
            replace.kind(),
            Optional.of(request),
            true,
            Optional.of(note).filter(it -> !it.isEmpty()));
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
            replace, force, Optional.empty(), formerDisks, servingMember, confirmed),
        0,
        false,
        DesiredVolumes.ANY,
        Optional.empty(),
        Duration.ZERO);
  }
}
