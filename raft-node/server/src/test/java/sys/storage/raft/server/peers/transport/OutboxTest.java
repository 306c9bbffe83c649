package sys.storage.raft.server.peers.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import com.google.common.primitives.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.websocket.api.Callback;
import org.junit.jupiter.api.Test;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.Share;
import sys.storage.raft.engine.resources.memory.TestAccounts;

class OutboxTest {

  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final int SENDERS = 8;
  private static final int MESSAGES = 2_000;

  private final MemoryAccount account = TestAccounts.ordinary();
  private final List<Integer> arrived = new ArrayList<>();
  private final AtomicBoolean inUse = new AtomicBoolean();
  private final AtomicInteger count = new AtomicInteger();
  private final AtomicInteger frames = new AtomicInteger();

  private void arrive(ByteBuffer frame) {
    assertThat(inUse.compareAndSet(false, true)).as("one frame at a time").isTrue();
    while (frame.hasRemaining()) {
      arrived.add(frame.getInt());
    }
    count.set(arrived.size());
    inUse.set(false);
  }

  private static byte[] message(int number) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
  }

  @Test
  void allThatManyThreadsSendArrivesInTheirOrder() throws Exception {
    try (ExecutorService io = Executors.newSingleThreadExecutor()) {
      // Some frames are written before the call returns, as sockets with room do it.
      var outbox =
          new Outbox(
              (frame, _, written) -> {
                if (frames.incrementAndGet() % 3 == 0) {
                  io.execute(() -> {
                    arrive(frame);
                    written.succeed();
                  });
                } else {
                  arrive(frame);
                  written.succeed();
                }
              },
              account,
              () -> {});
      var senders = new ConcurrentLinkedQueue<CompletableFuture<Void>>();
      for (int sender = 0; sender < SENDERS; sender++) {
        int first = sender * MESSAGES;
        senders.add(
            CompletableFuture.runAsync(
                () -> {
                  for (int i = 0; i < MESSAGES; i++) {
                    outbox.add(message(first + i), new byte[0]);
                    outbox.flush();
                  }
                },
                Thread::startVirtualThread));
      }
      for (CompletableFuture<Void> sender : senders) {
        sender.get();
      }
      // The last ones may still be on their way by the other thread.
      await().atMost(PATIENCE).until(() -> count.get() == SENDERS * MESSAGES);
    }
    for (int sender = 0; sender < SENDERS; sender++) {
      int number = sender;
      assertThat(arrived.stream().filter(message -> message / MESSAGES == number)).isSorted();
    }
  }

  @Test
  void nothingIsSentByABrokenConnection() {
    var broken = new AtomicInteger();
    var outbox =
        new Outbox(
            (_, _, written) -> {
              frames.incrementAndGet();
              written.fail(new IllegalStateException("broken"));
            },
            account,
            broken::incrementAndGet);
    for (int i = 0; i < 3; i++) {
      outbox.add(message(i), new byte[0]);
      outbox.flush();
    }
    assertThat(frames).hasValue(1);
    assertThat(broken).hasValue(1);
  }

  @Test
  void messagesOfOneRoundOfAnEventLoopShareAFrame() {
    Outbox outbox = countingOutbox();
    var tasks = new ArrayList<Runnable>();
    for (int i = 0; i < 3; i++) {
      outbox.add(message(i), new byte[0]);
      outbox.flushOn(tasks::add);
    }
    tasks.forEach(Runnable::run);
    assertThat(arrived).containsExactly(0, 1, 2);
    assertThat(frames).hasValue(1);
  }

  @Test
  void aMessageIsSentEvenIfTheEventLoopHasShutDown() {
    Outbox outbox = countingOutbox();
    ExecutorService eventLoop = Executors.newSingleThreadExecutor();
    eventLoop.shutdown();
    outbox.add(message(7), new byte[0]);
    outbox.flushOn(eventLoop);
    assertThat(arrived).containsExactly(7);
  }

  @Test
  void largeMessagesWaitForAPausedReceiverOutsideTheHeap() {
    var value = new byte[5 << 20];
    new Random(1).nextBytes(value);
    var received = new ByteArrayOutputStream();
    var unconfirmed = new ArrayDeque<Callback>();
    var outbox =
        new Outbox(
            (part, _, written) -> {
              received.write(part.array(), part.arrayOffset(), part.limit());
              unconfirmed.add(written);
            },
            account,
            () -> {});
    for (int i = 0; i < 3; i++) {
      outbox.add(new byte[0], value);
      outbox.flush();
    }
    assertThat(account.pool(Share.FILES).usage().usedBytes()).isEqualTo(3L * value.length);

    while (!unconfirmed.isEmpty()) {
      unconfirmed.remove().succeed();
    }
    assertThat(Arrays.mismatch(received.toByteArray(), Bytes.concat(value, value, value)))
        .isEqualTo(-1);
    assertThat(TestAccounts.usedBytes(account)).isZero();
  }

  private Outbox countingOutbox() {
    return new Outbox(
        (frame, _, written) -> {
          frames.incrementAndGet();
          arrive(frame);
          written.succeed();
        },
        account,
        () -> {});
  }
}
