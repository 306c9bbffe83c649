package sys.storage.raft.server.process.telemetry;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.client.tls.UnusableFileException;
import sys.storage.raft.client.tls.UnusableFileException.Reason;

/** Exports which reloaded file the member refuses, and why. */
public final class RefusedFileMetrics {

  private static final List<String> TLS_FILES =
      List.of(
          TlsFiles.CERTIFICATE,
          TlsFiles.KEY,
          TlsFiles.AUTHORITY,
          TlsFiles.CLIENT_AUTHORITY,
          TlsFiles.MODE,
          TlsFiles.CLIENT_CERTIFICATES);

  private RefusedFileMetrics() {}

  public static void registerTls(
      MeterRegistry registry, Supplier<Optional<UnusableFileException>> problem) {
    for (String file : TLS_FILES) {
      register(registry, file, () -> problem.get().filter(it -> it.file().endsWith(file)));
    }
  }

  public static void registerAdminSecrets(
      MeterRegistry registry, Supplier<Optional<UnusableFileException>> problem) {
    register(registry, "admin-secrets", problem);
  }

  private static void register(
      MeterRegistry registry, String file, Supplier<Optional<UnusableFileException>> problem) {
    for (Reason reason : Reason.values()) {
      if (appliesTo(reason, file)) {
        Gauge.builder(
                "raft.file.refused",
                () -> problem.get().filter(it -> it.reason() == reason).isPresent() ? 1 : 0)
            .description(
                "1 while the member refuses a TLS file or its admin secrets for this reason")
            .tags("file", file, "reason", reason.name().toLowerCase(Locale.ROOT))
            .register(registry);
      }
    }
  }

  private static boolean appliesTo(Reason reason, String file) {
    return switch (reason) {
      case UNREADABLE, INVALID -> true;
      case KEY_MISMATCH -> file.equals(TlsFiles.KEY);
      case EXPIRED, NOT_YET_VALID, WRONG_USAGE, UNTRUSTED -> file.equals(TlsFiles.CERTIFICATE);
    };
  }
}
