package sys.storage.raft.tools.past;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.admin.QuotaStatus;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyText;
import sys.storage.raft.engine.state.keyspace.quota.Amount;
import sys.storage.raft.engine.state.keyspace.quota.Quota;
import sys.storage.raft.etcd.api.ListQuotasRequest;
import sys.storage.raft.etcd.api.QuotaGrpc;
import sys.storage.raft.etcdlink.StoreCalls;

/** Predicts whether the quotas admit a rewind that first frees what it can, and then grows. */
final class QuotaForecast {

  private static final class Forecast {
    private final Quota quota;
    private final ByteString prefix;
    private Amount least;
    private Amount growth = Amount.ZERO;

    private Forecast(QuotaStatus status) {
      prefix = KeyText.parse(status.prefix());
      quota = new Quota(Key.of(prefix.toByteArray()), status.maxKeys(), status.maxBytes(), "", "");
      least = new Amount(status.keys(), status.bytes());
    }
  }

  private final List<Forecast> quotas;

  QuotaForecast(StoreCalls store) throws IOException, InterruptedException {
    ByteString json =
        store
            .call(QuotaGrpc.getListQuotasMethod(), ListQuotasRequest.getDefaultInstance())
            .getJson();
    quotas =
        Stream.of(Json.read(json.toByteArray(), QuotaStatus[].class)).map(Forecast::new).toList();
  }

  void add(ByteString key, Amount change) {
    for (Forecast it : quotas) {
      if (key.startsWith(it.prefix) && change.bytes() > 0) {
        it.growth = it.growth.plus(change);
      } else if (key.startsWith(it.prefix)) {
        it.least = it.least.plus(change);
      }
    }
  }

  /** Returns a sentence for each quota that would refuse a write. */
  List<String> excesses() {
    return quotas.stream()
        .filter(it -> !it.quota.admits(it.least, it.growth, it.growth.keys() > 0))
        .map(QuotaForecast::explain)
        .toList();
  }

  private static String explain(Forecast it) {
    Amount result = it.least.plus(it.growth);
    return "The prefix %s would exceed its quota, with %s keys and %s bytes. Raise the quota, or delete keys there."
        .formatted(
            it.quota.prefixText(),
            outOf(result.keys(), it.quota.maxKeys()),
            outOf(result.bytes(), it.quota.maxBytes()));
  }

  private static String outOf(long used, long limit) {
    return limit == 0 ? Long.toString(used) : used + " of " + limit;
  }
}
