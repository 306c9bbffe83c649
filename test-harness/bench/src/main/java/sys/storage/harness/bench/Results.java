package sys.storage.harness.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sys.storage.harness.kubernetes.machine.WholeFile;
import sys.storage.harness.testbed.picture.Bars;

/**
 * Writes the result files: JSON data, charts, and a page that shows the charts. The files are
 * rewritten after each run, so an interrupted benchmark keeps its results so far.
 */
final class Results {

  static final String PAGE = "index.html";

  private static final ObjectMapper JSON =
      JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

  private final Path directory;
  private final Environment environment;
  private final boolean quick;

  Results(Path directory, Environment environment, boolean quick) throws IOException {
    this.directory = Files.createDirectories(directory);
    this.environment = environment;
    this.quick = quick;
  }

  /**
   * Writes a JSON result file.
   *
   * @param file a file name such as {@code failover-times.json}
   * @param summary the summary of the runs so far, by measurement name
   */
  void write(String file, Map<String, ?> summary, List<?> runs) throws IOException {
    var document = new LinkedHashMap<String, Object>();
    document.put("environment", environment);
    document.put("quick", quick);
    document.put("summary", summary);
    document.put("runs", runs);
    WholeFile.write(directory.resolve(file), JSON.writeValueAsString(document));
  }

  /**
   * Saves a bar chart.
   *
   * @param name the file name, without its extension
   */
  void draw(String name, String title, List<Bars.Bar> bars) throws IOException {
    show(name, Bars.draw(title, bars, environment.text()));
  }

  /** Returns the text for the footer of a chart. */
  String footer() {
    return environment.text();
  }

  /**
   * Saves a chart, and updates the page.
   *
   * @param name the file name, without its extension
   */
  void show(String name, String svg) throws IOException {
    WholeFile.write(directory.resolve(name + ".svg"), svg);
    updatePage();
  }

  void updatePage() throws IOException {
    WholeFile.write(directory.resolve(PAGE), Gallery.of(directory));
  }
}
