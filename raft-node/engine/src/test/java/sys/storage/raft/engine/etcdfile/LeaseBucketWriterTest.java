package sys.storage.raft.engine.etcdfile;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.etcd.api.Lease;

class LeaseBucketWriterTest {

  @Test
  void onlyALeaseThatIsGoneGetsOneSecond(@TempDir Path directory) throws IOException {
    Path path = directory.resolve("db");
    try (var scratch = new ScratchFile(directory);
        FileChannel channel = FileChannel.open(path, CREATE, WRITE)) {
      var leases = new LeaseBucketWriter(scratch);
      leases.grant(-3, 30);
      leases.grant(5, 50);
      for (long ofKey : new long[] {7, 0, 5, 7}) {
        leases.require(ofKey);
      }
      var file = new BoltWriter(channel);
      leases.writeTo(file);
      file.finish();
    }

    var found = new ArrayList<Lease>();
    try (BoltFile file = BoltFile.open(path)) {
      file.forEach("lease", entry -> found.add(Lease.parseFrom(file.value(entry))));
    }
    assertThat(found)
        .map(it -> it.getID() + "=" + it.getTTL())
        .containsExactly("5=50", "7=1", "-3=30");
  }
}
