package sys.storage.harness.bench.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import sys.storage.harness.testbed.laboratory.BackgroundProcess;
import sys.storage.harness.testbed.laboratory.ClusterFormation;
import sys.storage.harness.testbed.laboratory.LabHome;
import sys.storage.harness.testbed.laboratory.LocalMembers;
import sys.storage.harness.testbed.laboratory.LoopbackCertificate;

/** A cluster of this project. */
public final class RaftStore implements HttpStore {

  private final Metrics metrics = new Metrics();
  private final LocalMembers members;
  private final List<LocalMembers.Node> nodes = new ArrayList<>();

  /** Prepares a cluster whose members start with the given command. */
  RaftStore(List<String> command, LabHome home, Optional<LoopbackCertificate> certificate) {
    this.members = new LocalMembers(command, home, certificate);
  }

  @Override
  public void start(int size) throws IOException {
    nodes.addAll(members.start(_ -> Map.of(), size));
  }

  @Override
  public BackgroundProcess restart(int position) {
    nodes.get(position).process().kill();
    nodes.set(position, members.launch(position + 1, Map.of()));
    return nodes.get(position).process();
  }

  @Override
  public void resize(int voters, Duration limit) {
    while (nodes.size() < voters) {
      nodes.add(members.launch(nodes.size() + 1, Map.of()));
    }
    nodes.forEach(LocalMembers::awaitStart);
    ClusterFormation.resize(nodes.stream().map(LocalMembers.Node::admin).toList(), voters, limit);
    while (nodes.size() > voters) {
      nodes.removeLast().process().kill();
    }
  }

  /** Returns the current metrics of the member at a position in {@link #members}, by name. */
  public ToDoubleFunction<String> metrics(int position) {
    return metrics.read(nodes.get(position).api());
  }

  URI leader() {
    return nodes.getFirst().api();
  }

  /** Returns the members, with the leader first. */
  @Override
  public EtcdMembers members() {
    return new EtcdMembers(
        name(),
        nodes.stream().map(LocalMembers.Node::etcd).toList(),
        new HttpPut("PUT", leader().resolve("/kv/" + KEY), "{\"value\":\"%s\"}".formatted(VALUE)),
        nodes.stream().map(LocalMembers.Node::process).toList());
  }

  @Override
  public String name() {
    return "RaftCluster";
  }

  @Override
  public byte[] body(Access access) {
    return access == Access.WRITE ? VALUE.getBytes(UTF_8) : new byte[0];
  }

  @Override
  public List<String> request(Access access, Path body) {
    String address = leader() + "/kv/" + KEY;
    return switch (access) {
      case WRITE ->
          List.of(
              "--h1",
              "-H",
              ":method: PUT",
              "-H",
              "content-type: application/octet-stream",
              "-d",
              body.toString(),
              address);
      case READ -> List.of("--h1", "-H", "accept: application/octet-stream", address);
      case LOCAL_READ ->
          List.of("--h1", "-H", "accept: application/octet-stream", address + "?consistency=local");
    };
  }

  @Override
  public Usage usage() {
    return new Usage(
        metrics.read(leader(), "raft_revision"),
        nodes.stream()
            .mapToLong(node -> metrics.read(node.api(), "raft_log_write_seconds_count"))
            .sum(),
        nodes.stream().mapToLong(node -> Metrics.processorNanos(node.process())).sum());
  }

  @Override
  public void close() {
    members.close();
    metrics.close();
  }
}
