package sys.storage.raft.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageDefaultsTest {
  @ParameterizedTest
  @CsvSource({
    "data, data",
    "raft-data, raft-data",
    "raft-data/metadata.json, raft-data",
    "raft-data data/metadata.json, data",
    "raft-data/metadata.json data/metadata.json, raft-data"
  })
  void aSingleMemberFindsTheDataOfAnEarlierImage(String present, String chosen, @TempDir Path root)
      throws IOException {
    for (String path : present.split(" ", -1)) {
      Files.createDirectories(root.resolve(path));
    }
    assertThat(ImageDefaults.dataDirectory(root.resolve("data"), root.resolve("raft-data")))
        .isEqualTo(root.resolve(chosen));
  }
}
