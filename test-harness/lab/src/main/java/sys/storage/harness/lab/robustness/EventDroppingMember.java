package sys.storage.harness.lab.robustness;

import java.util.List;
import java.util.function.Consumer;
import sys.storage.harness.mutation.Edit;
import sys.storage.harness.mutation.Mutant;
import sys.storage.harness.mutation.MutantWorld;
import sys.storage.raft.engine.store.watch.WatchMultiplexer;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.WatchResponse;
import sys.storage.raft.server.Main;

/**
 * The entry point of a cluster whose first member never sends the watch event of one revision. The
 * defect is put into the bytecode while it is loaded, so the product has no switch for it.
 */
public final class EventDroppingMember implements Consumer<String[]> {

  static final long DROPPED_REVISION = 300;

  private static final Mutant MUTANT =
      Mutant.mutant(
          "a watch event is dropped",
          "a watch delivers every event (etcd's guarantee Reliable)",
          Mutant.killedBy("watch"),
          new Mutant.Change(
              WatchMultiplexer.class.getName(),
              List.of(new Edit.CallReplaced("send", "addEvents", "addUnlessDropped"))));

  /** Takes the arguments of {@code raft-node}. */
  public static void main(String[] arguments) {
    boolean first = String.valueOf(System.getenv("RAFT_NAME")).endsWith("-0");
    Consumer<String[]> member = first ? defective() : new EventDroppingMember();
    // Libraries that load a class by its name must get the same class as the member.
    Thread.currentThread().setContextClassLoader(member.getClass().getClassLoader());
    member.accept(arguments);
  }

  /**
   * Loads the product again, with the defect.
   *
   * @throws IllegalArgumentException if the product no longer has the call that is replaced
   */
  static Consumer<String[]> defective() {
    return MutantWorld.of(MUTANT, EventDroppingMember.class, EventDroppingMember.class);
  }

  /** Runs the member that was loaded together with this object. */
  @Override
  public void accept(String[] arguments) {
    Main.main(arguments);
  }

  /** Replaces the call that adds an event to a response. */
  public static WatchResponse.Builder addUnlessDropped(
      WatchResponse.Builder response, Event event) {
    return event.getKv().getModRevision() == DROPPED_REVISION
        ? response
        : response.addEvents(event);
  }
}
