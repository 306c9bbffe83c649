package sys.storage.raft.server.process.telemetry;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.security.cert.X509Certificate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.tls.ClientCertificateWatch;
import sys.storage.raft.tls.NodeTls;

/** Exports when the certificates on which a member depends expire. */
public final class CertificateMetrics {

  private CertificateMetrics() {}

  public static void register(MeterRegistry registry, NodeTls tls) {
    Gauge.builder("raft.tls.certificate.not.after.seconds", () -> tls.notAfter().getEpochSecond())
        .description("Expiry time of this member's certificate, in seconds since the Unix epoch")
        .register(registry);
    authorities(registry, TlsFiles.CERTIFICATE, () -> tls.credentials().chain().stream().skip(1));
    authorities(registry, TlsFiles.AUTHORITY, () -> tls.credentials().authorities().stream());
    authorities(
        registry, TlsFiles.CLIENT_AUTHORITY, () -> tls.credentials().clientAuthorities().stream());
    Gauge.builder(
            "raft.tls.client.certificate.remaining.ratio",
            () -> client(tls, ClientCertificateWatch.Use::remainingRatio))
        .description(
            "Lowest share of its lifetime that a client's certificate had left, among the"
                + " connections of the last 15 minutes; NaN without any")
        .register(registry);
    Gauge.builder(
            "raft.tls.client.certificate.not.after.seconds",
            () -> client(tls, use -> (double) use.end().getEpochSecond()))
        .description("Expiry time of the client's chain with the lowest share of its lifetime left")
        .register(registry);
  }

  private static double client(NodeTls tls, ToDoubleFunction<ClientCertificateWatch.Use> value) {
    return tls.clients().mostOverdue().map(value::applyAsDouble).orElse(Double.NaN);
  }

  private static void authorities(
      MeterRegistry registry, String file, Supplier<Stream<X509Certificate>> certificates) {
    Gauge.builder("raft.tls.authority.not.after.seconds", () -> firstExpiry(certificates.get()))
        .description("Earliest expiry time of the CAs and intermediates in a file; NaN without any")
        .tag("file", file)
        .register(registry);
  }

  private static double firstExpiry(Stream<X509Certificate> certificates) {
    return certificates
        .mapToDouble(it -> (double) it.getNotAfter().toInstant().getEpochSecond())
        .min()
        .orElse(Double.NaN);
  }
}
