package sys.storage.harness.linearizability.picture;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** The files that pictures and pages are built from. */
final class Resources {

  /** The colours of all pictures and reports, as CSS variables for light and dark themes. */
  static final String PALETTE = read("palette.css");

  private Resources() {}

  static String read(String name) {
    try (InputStream file = Resources.class.getResourceAsStream(name)) {
      if (file == null) {
        throw new IllegalStateException("the module lacks its resource " + name);
      }
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
