package sys.storage.harness.lab.repository.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A page of the manual that a test generates from the code. */
final class GeneratedPage {

  private GeneratedPage() {}

  /** Compares the page with the text. With {@code -Dgenerated.write=true}, writes it first. */
  static void assertCurrent(String name, String generated) throws IOException {
    Path page = Path.of(System.getProperty("project.root"), "docs/reference", name);
    if (Boolean.getBoolean("generated.write")) {
      Files.writeString(page, generated);
    }
    assertThat(page).as("run this test with -Dgenerated.write=true").hasContent(generated);
  }
}
