package sys.storage.harness.bench.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sys.storage.harness.bench.compare.StoreStarter.Kind;
import sys.storage.harness.testbed.laboratory.LaboratoryException;

/** The clusters to compare, all on the same disk: this project, etcd and optionally Ratis. */
public record Rivals(StoreStarter stores) {

  /** Returns whether etcd and h2load are both installed. */
  public static boolean areInstalled() {
    return StoreStarter.program("ETCD_BIN", "etcd").isPresent()
        && StoreStarter.program("H2LOAD_BIN", "h2load").isPresent();
  }

  /**
   * Returns the load's program, or throws a {@link LaboratoryException} that says how to get it.
   */
  public static Path h2load() {
    return StoreStarter.program("H2LOAD_BIN", "h2load")
        .orElseThrow(() ->
            new LaboratoryException(
                "h2load, which writes to both stores, is not installed (Debian: nghttp2-client)"));
  }

  /** Starts the clusters. Returns the contenders with this project's first and etcd last. */
  public List<Contender> start() throws IOException {
    var ours = (RaftStore) stores.start(Kind.RAFTCLUSTER, List.of(), Optional.empty());
    HttpStore etcd = stores.start(Kind.ETCD, List.of(), Optional.empty());
    var contenders = new ArrayList<Contender>();
    contenders.add(
        new Contender(
            ours.name() + ", HTTP", ours, new H2load(h2load(), stores.directory, ours, ours)));
    var grpc = new GrpcRequests(() -> ours.members().addresses().getFirst());
    contenders.add(
        new Contender(
            ours.name() + ", etcd API", ours, new H2load(h2load(), stores.directory, ours, grpc)));
    contenders.add(new Contender(ours.name() + ", stream", ours, new StreamLoad(ours::leader)));
    String classPath = System.getenv("RATIS_CLASS_PATH");
    if (classPath != null) {
      var ratis = new RatisStore(classPath, stores.home("ratis"));
      stores.stopLater(ratis::close);
      ratis.start();
      contenders.add(new Contender(ratis.name(), ratis, ratis.load()));
    }
    contenders.add(
        new Contender(etcd.name(), etcd, new H2load(h2load(), stores.directory, etcd, etcd)));
    return contenders;
  }
}
