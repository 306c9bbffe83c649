package sys.storage.harness.ratis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.examples.counter.CounterCommand;
import org.apache.ratis.protocol.RaftClientReply;
import org.jspecify.annotations.Nullable;

/** Uses the counter by the client of the library, as fast as the answers come. */
public final class Load {

  private static final int CALLERS_A_CLIENT = 64;

  private Load() {}

  /**
   * Reads orders from its input, a line each, and says "done" after each one: WRITE, READ or
   * LOCAL_READ, operations in flight, seconds, and a file. The file gets a line for each answer, as
   * of {@code h2load --log-file}: when it was asked for in microseconds, 200 or 500, and how long
   * it took.
   *
   * @param arguments addresses of all members
   */
  public static void main(String[] arguments) throws IOException {
    var properties = new RaftProperties();
    RaftClientConfigKeys.Async.setOutstandingRequestsMax(properties, CALLERS_A_CLIENT);
    var clients = new ArrayList<RaftClient>();
    try (var orders = new BufferedReader(new InputStreamReader(System.in, UTF_8))) {
      for (String line = orders.readLine(); line != null; line = orders.readLine()) {
        String[] order = line.split(" ", 4);
        int inFlight = Integer.parseInt(order[1]);
        while (clients.size() * CALLERS_A_CLIENT < inFlight) {
          clients.add(
              RaftClient.newBuilder()
                  .setProperties(properties)
                  .setRaftGroup(Group.of(arguments[0]))
                  .build());
        }
        long endNanos = System.nanoTime() + Long.parseLong(order[2]) * 1_000_000_000;
        try (var answers = new PrintWriter(Files.newBufferedWriter(Path.of(order[3])))) {
          run(clients, Access.valueOf(order[0]), inFlight, endNanos, answers);
        }
        System.out.println("done");
      }
    } finally {
      clients.forEach(Load::close);
    }
  }

  private static void run(
      List<RaftClient> clients, Access access, int inFlight, long endNanos, PrintWriter answers) {
    List<CompletableFuture<Void>> ends = new ArrayList<>();
    for (int caller = 0; caller < inFlight; caller++) {
      var end = new CompletableFuture<Void>();
      ends.add(end);
      new Caller(clients.get(caller / CALLERS_A_CLIENT), access, endNanos, answers, end).ask();
    }
    CompletableFuture.allOf(ends.toArray(CompletableFuture[]::new)).join();
  }

  private static void close(RaftClient client) {
    try {
      client.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private enum Access {
    WRITE,
    READ,
    LOCAL_READ
  }

  /** One operation after the other: the next is sent by the thread that brings the reply. */
  private record Caller(
      RaftClient client,
      Access access,
      long endNanos,
      PrintWriter answers,
      CompletableFuture<Void> end) {

    private void ask() {
      long askedNanos = System.nanoTime();
      CompletableFuture<RaftClientReply> reply =
          switch (access) {
            case WRITE -> client.async().send(CounterCommand.INCREMENT.getMessage());
            case READ -> client.async().sendReadOnly(CounterCommand.GET.getMessage());
            case LOCAL_READ ->
                client.async().sendReadOnlyNonLinearizable(CounterCommand.GET.getMessage());
          };
      var _ = reply.whenComplete((answer, _) -> goOn(askedNanos, answer));
    }

    private void goOn(long askedNanos, @Nullable RaftClientReply answer) {
      long now = System.nanoTime();
      answers.printf(
          "%d\t%d\t%d%n",
          askedNanos / 1_000,
          answer != null && answer.isSuccess() ? 200 : 500,
          (now - askedNanos) / 1_000);
      if (now < endNanos) {
        ask();
      } else {
        end.complete(null);
      }
    }
  }
}
