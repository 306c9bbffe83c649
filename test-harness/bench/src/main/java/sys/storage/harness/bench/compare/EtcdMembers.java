package sys.storage.harness.bench.compare;

import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sys.storage.harness.testbed.cluster.ResidentMemory;
import sys.storage.harness.testbed.laboratory.BackgroundProcess;
import sys.storage.harness.testbed.laboratory.LaboratoryException;
import sys.storage.harness.testbed.laboratory.LoopbackCertificate;

/**
 * The members of a store that serves the etcd API.
 *
 * @param store the name of the store
 * @param addresses the addresses of the members' etcd API, with the leader first
 * @param httpPut a write to the leader that does not use gRPC
 */
public record EtcdMembers(
    String store, List<URI> addresses, HttpPut httpPut, List<BackgroundProcess> processes) {

  private static final Pattern SLEEPS = Pattern.compile("\\nvoluntary_ctxt_switches:\\s*(\\d+)");

  /** Returns the total CPU time of all members since they started. */
  public long processorNanos() {
    return processes.stream().mapToLong(Metrics::processorNanos).sum();
  }

  /** Calls the leader before a measurement. */
  void prepare(Optional<LoopbackCertificate> certificate, Consumer<Channel> calls) {
    ManagedChannel leader = LoopbackCertificate.channel(addresses.getFirst(), certificate);
    try {
      calls.accept(leader);
    } catch (StatusRuntimeException e) {
      throw new LaboratoryException("cannot prepare %s: %s".formatted(store, e.getMessage()), e);
    } finally {
      leader.shutdownNow();
    }
  }

  /** Counts how often each thread of the members has gone to sleep. Only Linux reports it. */
  Map<File, Long> wakeUps() {
    var counts = new HashMap<File, Long>();
    List<File> threads =
        processes.stream()
            .flatMap(it -> Stream.ofNullable(new File("/proc/" + it.pid(), "task").listFiles()))
            .flatMap(Stream::of)
            .toList();
    for (File thread : threads) {
      try {
        Matcher count = SLEEPS.matcher(Files.readString(thread.toPath().resolve("status")));
        counts.put(thread, count.find() ? Long.parseLong(count.group(1)) : 0);
      } catch (IOException _) {
        // The thread has just ended.
      }
    }
    return counts;
  }

  /** Returns the highest resident memory of any member. */
  public long residentBytes() {
    return processes.stream()
        .flatMapToLong(process -> ResidentMemory.bytesOf(process.pid()).stream())
        .max()
        .orElse(0);
  }

  /** Returns the highest private memory of any member. Only Linux reports it. */
  public OptionalLong privateBytes() {
    return processes.stream()
        .flatMapToLong(process -> ResidentMemory.privateBytesOf(process.pid()).stream())
        .max();
  }

  List<Figure> memory(String when) {
    var figures = new ArrayList<Figure>();
    figures.add(
        new Figure(store, when + ", resident memory of a member", "MB", residentBytes() / 1e6));
    privateBytes()
        .ifPresent(it ->
            figures.add(new Figure(store, when + ", private memory of a member", "MB", it / 1e6)));
    return figures;
  }
}
