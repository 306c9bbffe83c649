package sys.storage.raft.server.process.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.harness.fixtures.MemberLauncher;

/** Runs {@code examples/systemd/upgrade.sh} with programs that record their calls. */
@EnabledOnOs(OS.LINUX)
class UpgradeScriptTest {
  private static final String MACHINE =
      """
      set -e
      mkdir -p installed new/bin new/lib new/examples/systemd
      cp "$0/examples/systemd/upgrade.sh" new/examples/systemd
      for program in raft-node start-cache systemctl; do
        printf '#!/bin/sh\\necho "$1" >>calls; [ "$1" != "$FAILING" ]\\n' >new/bin/$program
      done
      chmod +x new/bin/*
      touch calls member.env new/lib/a.jar
      (cd new && cksum lib/a.jar >lib/checksums)
      [ "$1" != archive ] || echo damage >new/lib/a.jar
      FAILING=$1 PATH=$PWD/new/bin:$PATH new/examples/systemd/upgrade.sh "$PWD/installed" member.env
      """;

  @ParameterizedTest
  @CsvSource({
    "archive, '', false",
    "--version, --version, false",
    "stop, --version make stop, false",
    "start, --version make stop start, true",
    "nothing, --version make stop start health, true"
  })
  void itTrainsBeforeTheStopAndEndsAtTheFirstError(
      String failing, String calls, boolean switched, @TempDir Path root) throws Exception {
    Path log = root.resolve("output");
    int exitCode =
        MemberLauncher.process(
                List.of("sh", "-c", MACHINE, System.getProperty("project.root"), failing), log)
            .directory(root.toFile())
            .start()
            .waitFor();

    assertThat(exitCode).as(Files.readString(log)).isEqualTo(failing.equals("nothing") ? 0 : 1);
    assertThat(String.join(" ", Files.readAllLines(root.resolve("calls")))).isEqualTo(calls);
    assertThat(Files.isSameFile(root.resolve("installed"), root.resolve("new")))
        .isEqualTo(switched);
  }
}
