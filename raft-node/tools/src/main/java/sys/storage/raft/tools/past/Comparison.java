package sys.storage.raft.tools.past;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.engine.admin.inspection.PastKeys;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcdlink.StoreCalls;

/**
 * What comparing the past with the present has found, besides the writes in the plan.
 *
 * @param present the revision with which the past was compared
 * @param empty the prefixes and keys that had nothing at either time
 * @param excesses a sentence for each quota that the result would exceed
 */
public record Comparison(long present, List<KeySelection.Part> empty, List<String> excesses) {

  /** Receives each key that differs, with its row in the preview. */
  @FunctionalInterface
  public interface Listener {
    void found(Difference difference, ByteString key, ByteString group) throws IOException;
  }

  /**
   * What a rewind is asked to do.
   *
   * @param chosen present if only these changes are to be undone
   */
  public record Request(KeySelection keys, Optional<ChosenChanges> chosen, boolean overwrite) {}

  /** Adds the writes to a plan. Nothing is written to the store. */
  public static Comparison run(
      Request request,
      PastKeys then,
      Past past,
      LiveHistory live,
      RewindPlan plan,
      Listener listener)
      throws IOException, InterruptedException {
    long present = newestRevision(live.store(), request.keys().parts().getFirst().start());
    var quotas = new QuotaForecast(live.store());
    Optional<ChosenChanges> chosen = request.chosen();
    if (chosen.isPresent()) {
      chosen.get().follow(past, present);
    }
    List<KeySelection.Part> empty =
        request
            .keys()
            .walk(
                then,
                live.at(present),
                (part, key, old, now) -> {
                  Optional<KeyValue> wanted =
                      chosen.isPresent() ? chosen.get().before(key, old) : old;
                  Optional<Difference> difference = decide(request, key, wanted, now);
                  if (difference.isPresent()) {
                    listener.found(difference.get(), key, part.groupOf(key));
                  }
                  if (difference.filter(Difference::writes).isPresent()) {
                    quotas.add(key, plan.add(key, wanted, now));
                  }
                });
    return new Comparison(present, chosen.isPresent() ? List.of() : empty, quotas.excesses());
  }

  private static Optional<Difference> decide(
      Request request, ByteString key, Optional<KeyValue> wanted, Optional<KeyValue> now) {
    if (request.chosen().isEmpty()) {
      return Difference.between(wanted, now, request.overwrite());
    }
    boolean kept = request.chosen().get().isChangedByOthers(key);
    return Difference.between(wanted, now, true)
        .map(it -> kept && it.writes() ? Difference.KEEP : it);
  }

  /** A linearizable read, so that the comparison includes every acknowledged write. */
  private static long newestRevision(StoreCalls store, ByteString readableKey)
      throws IOException, InterruptedException {
    var anyKey = RangeRequest.newBuilder().setKey(readableKey).setCountOnly(true);
    return store.call(KVGrpc.getRangeMethod(), anyKey.build()).getHeader().getRevision();
  }
}
