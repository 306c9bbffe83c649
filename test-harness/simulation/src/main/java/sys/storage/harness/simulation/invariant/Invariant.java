package sys.storage.harness.simulation.invariant;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sys.storage.raft.core.PersistBatch;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.core.message.Message;

/**
 * A property that must always hold. An invariant is notified of each event after {@link History}
 * has recorded it. It checks only what has changed, and throws {@link Violation} if the property is
 * broken. Section numbers refer to the Raft dissertation (Ongaro 2014).
 */
public abstract class Invariant {

  private static final ClassValue<Set<String>> LOOKED_AT =
      new ClassValue<>() {
        @Override
        protected Set<String> computeValue(Class<?> invariant) {
          return Stream.of(invariant.getDeclaredMethods())
              .map(Method::getName)
              .collect(Collectors.toSet());
        }
      };

  private long evaluations;

  /** A member has started with the state that it recovered from its disk. */
  protected void started(MemberHistory member) {}

  /** A core took a turn. */
  protected void turned(Turn turn) {}

  /** A core has released a message for sending. */
  protected void sent(MemberHistory sender, Message message) {}

  /** Batches became durable. */
  protected void written(MemberHistory member, List<PersistBatch> batches) {}

  /** A state machine executed an entry. */
  protected void applied(MemberHistory member, Entry entry, byte[] reply, long stateHash) {}

  /** A state machine was restored from a snapshot. */
  protected void restored(MemberHistory member, SnapshotMetadata snapshot, long stateHash) {}

  /** A member's own snapshot became durable. */
  protected void saved(MemberHistory member, SnapshotMetadata snapshot) {}

  /** A copy of a member's disk was started in another place. */
  protected void copied(MemberId original, boolean takesPart) {}

  /** A member told a client that its command at this index will never take effect. */
  protected void superseded(MemberHistory member, long index) {}

  /** Whether this invariant overrides the event method with the given name. */
  final boolean looksAt(String event) {
    return LOOKED_AT.get(getClass()).contains(event);
  }

  /** How often this invariant was evaluated. */
  public final long evaluations() {
    return evaluations;
  }

  public final String name() {
    return getClass().getSimpleName();
  }

  protected final void require(boolean holds, MemberHistory member, String text, Object... values) {
    require(holds, member.id(), text, values);
  }

  @SuppressWarnings("AnnotateFormatMethod") // That would be a dependency for this method alone.
  protected final void require(boolean holds, MemberId member, String text, Object... values) {
    evaluations++;
    if (!holds) {
      throw new Violation(name(), "at " + member.name() + ": " + text.formatted(values));
    }
  }
}
