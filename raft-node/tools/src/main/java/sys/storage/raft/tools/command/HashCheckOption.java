package sys.storage.raft.tools.command;

import java.io.IOException;
import picocli.CommandLine.Option;
import sys.storage.raft.engine.etcdfile.EtcdFile;

/** Lets {@code restore} and {@code export} take a copy of etcd's database. */
final class HashCheckOption {

  @Option(
      names = "--skip-hash-check",
      description =
          "Accept a copy of etcd's member/snap/db. It has no checksum, and may lack acknowledged writes.")
  private boolean skipped;

  void check(SourceFile source) throws IOException {
    if (!skipped) {
      EtcdFile.requireHash(source.file(), "pass --skip-hash-check");
    }
  }
}
