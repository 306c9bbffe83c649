package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Map;

/** How a user logs in, and which keys it may use. The user has the name of the resource. */
@ValidationRule(
    value = "self.login == 'password' || !has(self.passwordSecret)",
    message = "passwordSecret needs login: password")
public record RaftUserSpec(
    @JsonPropertyDescription(
            "Name of the RaftCluster, in the same namespace. If you change it, the user leaves the former cluster")
        @Required
        @Size(min = 1, max = 40)
        @Pattern("^[a-z0-9][-a-z0-9]*$")
        String cluster,
    @JsonPropertyDescription(
            "How the user logs in. A certificate needs spec.tls.clientCertificates of the RaftCluster")
        @Default("password")
        Login login,
    @JsonPropertyDescription("The Secret with the password. Without it, the operator generates one")
        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = PasswordSecret.class)
        PasswordSecret passwordSecret,
    @JsonPropertyDescription("The keys that the user may use") @Required @Size(max = 100)
        List<PrefixSpec> prefixes,
    @JsonPropertyDescription(
            "Annotations for the user's Secret, for example for a tool that copies it to another namespace")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        Map<String, String> secretAnnotations) {

  /** The kinds of credentials. */
  public enum Login {
    @JsonProperty("password")
    PASSWORD,
    @JsonProperty("certificate")
    CERTIFICATE
  }

  public RaftUserSpec {
    cluster = cluster == null ? "" : cluster;
    login = login == null ? Login.PASSWORD : login;
    passwordSecret = passwordSecret == null ? PasswordSecret.NONE : passwordSecret;
    prefixes = prefixes == null ? List.of() : List.copyOf(prefixes);
    secretAnnotations = secretAnnotations == null ? Map.of() : Map.copyOf(secretAnnotations);
  }
}
