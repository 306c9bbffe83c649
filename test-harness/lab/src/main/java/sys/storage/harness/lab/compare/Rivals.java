package sys.storage.harness.lab.compare;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.harness.lab.laboratory.LabHome;
import sys.storage.harness.lab.laboratory.LaboratoryException;

/** The clusters to compare, all on the same disk: this project, etcd and optionally Ratis. */
public final class Rivals implements AutoCloseable {

  private final RaftStore ours;
  private final EtcdStore etcd;
  private final Optional<RatisStore> ratis;
  private final Path load;
  private final Path directory;
  private boolean closed;

  /**
   * Locates the programs, and starts nothing yet.
   *
   * @param projectRoot the directory that contains {@code bin/raft-node}
   * @param directory where data and logs are written
   * @throws LaboratoryException if etcd or h2load is not installed
   */
  public Rivals(Path projectRoot, Path directory) throws IOException {
    Path program = etcd();
    this.load =
        program("H2LOAD_BIN", "h2load")
            .orElseThrow(
                () ->
                    new LaboratoryException(
                        "h2load, which writes to both stores, is not installed (Debian:"
                            + " nghttp2-client)"));
    Files.createDirectories(directory);
    this.ours =
        new RaftStore(
            projectRoot.resolve("bin/raft-node"),
            new LabHome(directory.resolve("raftcluster")),
            Optional.empty());
    this.etcd = new EtcdStore(program, new LabHome(directory.resolve("etcd")), Optional.empty());
    this.ratis =
        Optional.ofNullable(System.getenv("RATIS_CLASS_PATH"))
            .map(classPath -> new RatisStore(classPath, new LabHome(directory.resolve("ratis"))));
    this.directory = directory;
  }

  /**
   * Returns the path of the etcd binary.
   *
   * @throws LaboratoryException if etcd is not installed
   */
  static Path etcd() {
    return program("ETCD_BIN", "etcd")
        .orElseThrow(
            () ->
                new LaboratoryException(
                    "there is no etcd to compare with: install it (Debian: etcd-server), or set"
                        + " ETCD_BIN to its program"));
  }

  static Optional<Path> program(String variable, String name) {
    String named = System.getenv().getOrDefault(variable, "");
    Stream<Path> places =
        named.isEmpty()
            ? Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(directory -> Path.of(directory, name))
            : Stream.of(Path.of(named));
    return places.filter(Files::isExecutable).findFirst();
  }

  /** Returns whether etcd and h2load are both installed. */
  public static boolean areInstalled() {
    return program("ETCD_BIN", "etcd").isPresent() && program("H2LOAD_BIN", "h2load").isPresent();
  }

  /** Starts the clusters. Returns the contenders with this project's first and etcd last. */
  public List<Contender> start() throws IOException {
    ours.start();
    etcd.start();
    var contenders = new ArrayList<Contender>();
    contenders.add(new Contender(ours.name() + ", HTTP", ours, new H2load(load, directory, ours)));
    contenders.add(new Contender(ours.name() + ", stream", ours, new StreamLoad(ours::leader)));
    if (ratis.isPresent()) {
      ratis.get().start();
      contenders.add(new Contender(ratis.get().name(), ratis.get(), ratis.get().load()));
    }
    contenders.add(new Contender(etcd.name(), etcd, new H2load(load, directory, etcd)));
    return contenders;
  }

  /**
   * Stops all clusters. Thread-safe: after Ctrl-C, two threads call this method. The second waits
   * for the first, because both would remove the same files.
   */
  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    try (ours;
        etcd) {
      ratis.ifPresent(RatisStore::close);
    }
  }
}
