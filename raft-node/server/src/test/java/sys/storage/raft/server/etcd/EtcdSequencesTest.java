package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import com.google.protobuf.TextFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.etcd.api.PutResponse;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeRequest.SortOrder;
import sys.storage.raft.etcd.api.RangeRequest.SortTarget;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.RealEtcd;
import sys.storage.raft.server.testing.TestCluster;

/**
 * A real etcd and three members get the same random requests and must give the same answers,
 * revisions included. {@code make suite NAME=test-etcd ETCD_BIN=FILE} runs it.
 */
@Tag("etcd")
@Timeout(value = 1, unit = TimeUnit.HOURS)
class EtcdSequencesTest {

  private static final int SEQUENCES = Integer.getInteger("etcd.sequences", 100);
  private static final long SEED = Long.getLong("etcd.seed", 1);
  private static final int REQUESTS = 30;
  private static final String DUPLICATE =
      "INVALID_ARGUMENT: etcdserver: duplicate key given in txn request";

  /** Etcd leaves it out from 3.7 on where only keys are asked for. All values here have a text. */
  private static final Pattern LEASE_OF_KEY_ALONE = Pattern.compile("(version: \\d+) lease: \\d+");

  /** Etcds before 3.7 do not answer in parts. */
  private static final RangeRequest ANY =
      RangeRequest.newBuilder().setKey(EtcdClient.bytes("a")).build();

  @Test
  void bothGiveTheSameAnswers(@TempDir Path directory) throws IOException {
    try (RealEtcd etcd = RealEtcd.start(directory);
        TestCluster cluster = TestCluster.withEtcd(directory, 3);
        var real = new EtcdClient(etcd.address())) {
      var clients = cluster.nodes().stream().map(node -> new EtcdClient(node.etcd())).toList();
      var random = new Random(SEED);
      var requests = new EtcdRequests(random);
      boolean streams = !text(real.streamed(ANY)).contains("unknown method");
      boolean release36 = RealEtcd.isRelease36();
      Deque<String> story = new ArrayDeque<>();
      for (int i = 0; i < SEQUENCES * REQUESTS; i++) {
        MessageLite request = requests.next();
        Object found = clients.get(random.nextInt(clients.size())).answer(request);
        if (text(found).equals(DUPLICATE) && request instanceof TxnRequest txn) {
          // etcd finds a key that two nested transactions put and delete in only one of the orders.
          assertThat(Stream.of(txn, reversed(txn)).map(it -> text(real.answer(onlyChecked(it)))))
              .as(text(request))
              .contains(DUPLICATE);
          continue;
        }
        Object wanted = real.answer(request);
        story.add(text(request) + "-> " + text(wanted));
        if (story.size() > 12) {
          story.remove();
        }
        if (release36 && namesTheOtherOfTwoErrors(request, wanted, found)) {
          continue;
        }
        assertThat(text(found))
            .as("request %d of seed %d:%n%s", i, SEED, String.join("\n", story))
            .isEqualTo(text(wanted));
        if (streams && request instanceof RangeRequest range && !isSortedInParts(range)) {
          assertThat(text(clients.get(i % clients.size()).streamed(range)))
              .as("request %d of seed %d, in parts: %s", i, SEED, text(request))
              .isEqualTo(text(real.streamed(range)));
        }
        if (wanted instanceof PutResponse put) {
          requests.seen(put.getHeader().getRevision());
        }
      }
      clients.forEach(EtcdClient::close);
      System.out.printf("etcd: %,d requests, the same answers%n", SEQUENCES * REQUESTS);
    }
  }

  /** Puts a transaction into a branch that is never taken. */
  private static TxnRequest onlyChecked(TxnRequest txn) {
    return TxnRequest.newBuilder().addFailure(RequestOp.newBuilder().setRequestTxn(txn)).build();
  }

  private static TxnRequest reversed(TxnRequest txn) {
    return TxnRequest.newBuilder()
        .addAllSuccess(reversed(txn.getSuccessList()))
        .addAllFailure(reversed(txn.getFailureList()))
        .build();
  }

  private static List<RequestOp> reversed(List<RequestOp> operations) {
    return operations.reversed().stream()
        .map(it ->
            it.hasRequestTxn()
                ? it.toBuilder().setRequestTxn(reversed(it.getRequestTxn())).build()
                : it)
        .toList();
  }

  /** A put may keep the value of a missing key and name a missing lease. Etcd 3.6 names the key. */
  private static boolean namesTheOtherOfTwoErrors(
      MessageLite request, Object wanted, Object found) {
    return text(request).contains("ignore_value: true")
        && text(wanted).equals("INVALID_ARGUMENT: etcdserver: key not found")
        && text(found).equals("NOT_FOUND: etcdserver: requested lease not found");
  }

  /** etcd 3.7 sorts each part by itself, and so can repeat or omit keys. */
  private static boolean isSortedInParts(RangeRequest range) {
    return range.getSortOrder() == SortOrder.NONE && range.getSortTarget() != SortTarget.KEY;
  }

  private static String text(Object answer) {
    return answer instanceof Message message
        ? LEASE_OF_KEY_ALONE
            .matcher(
                message.getClass().getSimpleName()
                    + " "
                    + TextFormat.printer().emittingSingleLine(true).printToString(message))
            .replaceAll("$1")
        : String.valueOf(answer);
  }
}
