package sys.storage.harness.lab.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sys.storage.harness.lab.laboratory.LabHome;
import sys.storage.harness.lab.laboratory.LocalMembers;
import sys.storage.harness.lab.laboratory.LoopbackCertificate;

/** A cluster of this project. */
final class RaftStore implements HttpStore {

  private final Metrics metrics = new Metrics();
  private final LocalMembers members;
  private List<LocalMembers.Node> nodes = List.of();

  /**
   * Prepares the cluster without starting it.
   *
   * @param node the program that starts a member
   */
  RaftStore(Path node, LabHome home, Optional<LoopbackCertificate> certificate) {
    this.members = new LocalMembers(List.of(node.toString()), home, certificate);
  }

  @Override
  public void start() throws IOException {
    nodes = members.start(Map.of());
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
