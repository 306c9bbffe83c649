package sys.storage.harness.lab.live;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** The resource of the tests, as a user writes it. */
final class Definition {

  /** {@code spec.tls} of a cluster that speaks plain text. */
  static final String NO_TLS = "null";

  /** {@code spec.tls} of a cluster whose certificates are the operator's. */
  static final String SELF_SIGNED = "{selfSigned: true}";

  /** {@code spec.tls} of all clusters that do not say otherwise. */
  static final String TLS = "1".equals(System.getenv("E2E_TLS")) ? SELF_SIGNED : NO_TLS;

  private Definition() {}

  /** Defines a cluster, with TLS where the test run wants it. */
  static String of(String name, int replicas) {
    return of(name, replicas, TLS);
  }

  /**
   * @param tls the value of {@code spec.tls}
   */
  static String of(String name, int replicas, String tls) {
    try (var file = Definition.class.getResourceAsStream("/raftcluster.yaml")) {
      return new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8)
              .replace("name: test", "name: " + name)
              .replace("replicas: 3", "replicas: " + replicas)
          + (tls.equals(NO_TLS) ? "" : "  tls: " + tls + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Skips a test that has no sense with TLS when the test run asks for it. */
  static void assumePlainText(String reason) {
    assumeTrue(TLS.equals(NO_TLS), reason);
  }
}
