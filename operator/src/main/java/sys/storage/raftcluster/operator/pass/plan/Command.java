package sys.storage.raftcluster.operator.pass.plan;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.Annotations;
import sys.storage.raftcluster.operator.pass.reason.ProgressReason;
import sys.storage.raftcluster.operator.pass.reason.Reason;

/**
 * A command that a user gives through an annotation, together with its progress.
 *
 * <p>The operator never sets the user's annotation: a sync would undo the edit, or fail with a
 * conflict. It keeps a note in a second annotation, which no manifest contains. The note lists the
 * requests that are done, followed by the work in progress, separated by spaces. That work is a
 * <em>bound</em> request: the operator has appended which disks it means. Earlier releases bound
 * the user's annotation itself, and such a request needs no note.
 *
 * <p>While a replacement from a manifest runs, the note also says so. If a person overwrites that
 * request, the next sync restores it, and it must not delete a second disk.
 *
 * @param request the user's annotation
 * @param declared whether the request comes from a manifest, whose next apply would restore it
 * @param note the operator's annotation
 */
public record Command(
    Kind kind, Optional<String> request, boolean declared, Optional<String> note) {

  /** The prefix of the entry that names the manifest's request while it runs. */
  private static final String DECLARED = "declared=";

  /** The commands, each with the names of its two annotations. */
  public enum Kind {
    REPLACE_MEMBER(Annotations.REPLACE_MEMBER, Annotations.REPLACEMENT),
    FORCE_NEW_CLUSTER(Annotations.FORCE_NEW_CLUSTER, Annotations.RECOVERY);

    private final String request;
    private final String note;

    Kind(String request, String note) {
      this.request = request;
      this.note = note;
    }

    public String request() {
      return request;
    }

    public String note() {
      return note;
    }
  }

  public Command {
    request = request.map(String::strip);
  }

  static Command none(Kind kind) {
    return new Command(kind, Optional.empty(), false, Optional.empty());
  }

  /** The request to work on, bound if it has begun. A new request supersedes earlier work. */
  public Optional<String> current() {
    return begun().filter(bound -> pending().isEmpty() || answers(bound)).or(this::pending);
  }

  /** The user's request, unless it is done. */
  Optional<String> pending() {
    return request.filter(text -> !done().contains(text));
  }

  /** Records the start of work. If the work is not what the user requested, that request ends. */
  Action begin(String bound, Reason reason, String text) {
    if (!answers(bound)) {
      return end(Optional.of(bound), reason, text);
    }
    // A recovery names its cluster, so it cannot run twice.
    Optional<String> origin =
        request.filter(_ -> declared && kind == Kind.REPLACE_MEMBER).map(DECLARED::concat);
    List<String> kept = Stream.concat(origin.stream(), displaced().stream()).toList();
    return write(kept, Optional.of(bound), List.of(), reason, text);
  }

  /** Records the end of the current work, so that its request does not run again. */
  Action finish(Reason reason, String text) {
    return end(Optional.empty(), reason, text);
  }

  /** Ends work that must wait, has changed nothing yet, and is no longer requested. */
  Action withdraw() {
    return write(
        done(),
        Optional.empty(),
        List.of(),
        ProgressReason.ORDER_WITHDRAWN,
        "%s was removed while its request waited: if a sync removed it, put it into the manifest"
            .formatted(kind.request));
  }

  /**
   * Forgets the requests that are done and have left the manifest, so that they can be repeated.
   */
  Optional<Action> forget() {
    List<String> kept = done().stream().filter(it -> request.equals(Optional.of(it))).toList();
    boolean showsManifest = request.isEmpty() || (declared && pending().isEmpty());
    return showsManifest && !kept.equals(done())
        ? Optional.of(
            write(
                kept,
                begun(),
                List.of(),
                ProgressReason.ORDER_WITHDRAWN,
                "a completed request has left %s, and can be made again".formatted(kind.request)))
        : Optional.empty();
  }

  private Action end(Optional<String> next, Reason reason, String text) {
    if (pending().isEmpty()) {
      return write(spent().toList(), next, List.of(), reason, text);
    }
    if (!mayReturn()) {
      return write(List.of(), next, List.of(kind.request), reason, text);
    }
    List<String> done =
        (declared
                ? Stream.concat(request.stream(), displaced().stream())
                : Stream.concat(displaced().stream(), request.stream()))
            .distinct()
            .toList();
    return write(done, next, List.of(), reason, text);
  }

  /** Whether a sync would bring a request back if the operator removed the annotation. */
  private boolean mayReturn() {
    return declared || !displaced().isEmpty();
  }

  /**
   * The earlier requests that a rollback may restore, or the one that the next sync restores after
   * a person has overwritten it.
   */
  private List<String> displaced() {
    return (declared ? spent() : spent().limit(1)).toList();
  }

  /** The requests that have begun or are done, starting with that of the latest manifest. */
  private Stream<String> spent() {
    return Stream.concat(
        entries().filter(it -> it.startsWith(DECLARED)).map(it -> it.substring(DECLARED.length())),
        done().stream());
  }

  private Action write(
      List<String> done, Optional<String> begun, List<String> removed, Reason reason, String text) {
    String value = Stream.concat(done.stream(), begun.stream()).collect(Collectors.joining(" "));
    return new Action.Annotate(
        kind.note, Optional.of(value).filter(it -> !it.isEmpty()), reason, text, removed);
  }

  private boolean answers(String bound) {
    return pending().filter(text -> bound.startsWith(text + "/")).isPresent();
  }

  private Optional<String> begun() {
    return entries().filter(this::isInProgress).findFirst();
  }

  private List<String> done() {
    return entries().filter(entry -> !isInProgress(entry) && !entry.startsWith(DECLARED)).toList();
  }

  /**
   * Whether the entry is a request that the operator has bound. Only a bound request has two
   * slashes. If the user wrote it in that form, the operator notes it only when it is done.
   */
  private boolean isInProgress(String entry) {
    return entry.indexOf('/') != entry.lastIndexOf('/') && !request.equals(Optional.of(entry));
  }

  private Stream<String> entries() {
    return note.stream().flatMap(text -> Stream.of(text.split(" ", -1)));
  }
}
