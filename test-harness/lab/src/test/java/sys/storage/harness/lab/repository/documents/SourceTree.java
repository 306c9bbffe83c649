package sys.storage.harness.lab.repository.documents;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Lists the project's own files, without the build output that other tests change meanwhile. */
final class SourceTree {

  private static final Path ROOT = Path.of(System.getProperty("project.root"));
  private static final Pattern FOLDERS =
      Pattern.compile(
          "(bin|charts|crd|docs|examples|manifests|operator|raft-node|scripts|test-harness)(/.*)?");

  private SourceTree() {}

  /** Returns the files whose path from the project's root matches the regular expression. */
  static List<Path> files(String regex) throws IOException {
    var files = new ArrayList<Path>();
    collect(ROOT, Pattern.compile(regex), files);
    return files;
  }

  private static void collect(Path directory, Pattern wanted, List<Path> files) throws IOException {
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
      for (Path entry : entries) {
        String path = ROOT.relativize(entry).toString();
        if (Files.isDirectory(entry)) {
          if (FOLDERS.matcher(path).matches() && !entry.endsWith("target")) {
            collect(entry, wanted, files);
          }
        } else if (wanted.matcher(path).matches()) {
          files.add(entry);
        }
      }
    }
  }
}
