package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** Where the certificate of the members comes from. */
@ValidationRule(
    value = "(has(self.secretName) && self.secretName != '') != self.selfSigned",
    message =
        "tls needs exactly one of secretName (a Secret with tls.crt, tls.key and ca.crt) and"
            + " selfSigned: true (the operator issues the certificate)")
public record TlsSpec(
    @JsonPropertyDescription(
            "Name of a Secret in the same namespace that contains tls.crt, tls.key and ca.crt, as"
                + " created by cert-manager. The operator validates new files before it passes"
                + " them to the members")
        @Size(max = 253)
        String secretName,
    @JsonPropertyDescription(
            "The operator acts as the certificate authority (CA) of this cluster: it issues and"
                + " renews the members' certificate")
        @Default("false")
        boolean selfSigned,
    @JsonPropertyDescription(
            "Require clients to present a certificate signed by a trusted CA. Health and readiness"
                + " checks need no certificate")
        @Default("false")
        boolean clientCertificates) {

  /** Members speak plain text. */
  public static final TlsSpec NONE = new TlsSpec();

  public TlsSpec {
    secretName = secretName == null ? "" : secretName;
  }

  /** What is not written: the field is absent. */
  public TlsSpec() {
    this("", false, false);
  }

  /** Whether the field is there. */
  public boolean asked() {
    return selfSigned || !secretName.isEmpty();
  }
}
