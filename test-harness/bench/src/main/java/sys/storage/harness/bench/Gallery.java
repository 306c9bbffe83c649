package sys.storage.harness.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds an HTML page from all charts in a directory. The charts may come from different benchmark
 * runs, so each chart states when and where it was measured. The charts are embedded, so that the
 * page can be shared as a single file.
 */
final class Gallery {

  private static final String ENDING = ".svg";
  private static final String HEAD =
      """
      <!doctype html>
      <html lang="en">
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width">
      <title>RaftCluster bench</title>
      <style>
      :root { color-scheme: light dark }
      body { font: 15px system-ui, sans-serif; max-width: 60rem; margin: 2rem auto; padding: 0 1rem }
      svg { width: 100%; margin: 1rem 0 }
      </style>
      <h1>RaftCluster bench</h1>
      <p>Bars show medians, thin lines the range of the runs. The figures are in the files
      <code>*.json</code> beside this page; <code>docs/internals/performance.md</code> says what they mean.</p>
      """;

  private Gallery() {}

  static String of(Path directory) throws IOException {
    var page = new StringBuilder(HEAD);
    for (Path picture : pictures(directory)) {
      page.append(Files.readString(picture));
    }
    return page.append("</html>\n").toString();
  }

  private static List<Path> pictures(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> file.toString().endsWith(ENDING))
          .sorted(Comparator.comparing(file -> file.toString().replace(ENDING, "")))
          .toList();
    }
  }
}
