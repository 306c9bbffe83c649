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

/** How a user logs in, and which keys it may use. */
@ValidationRule(
    value = "self.login == 'password' || !has(self.passwordSecret)",
    message = "passwordSecret needs login: password")
@ValidationRule(
    value = "has(self.prefixes) || has(self.clusterNamespace)",
    fieldPath = ".prefixes",
    message =
        "list the user's prefixes, or set clusterNamespace to get those that a cluster in another namespace grants")
@ValidationRule(
    value =
        "!has(self.clusterNamespace) || !has(self.prefixes) || (size(self.prefixes) <= 16 && self.prefixes.all(p, !has(p.quota)))",
    fieldPath = ".prefixes",
    message =
        "with clusterNamespace, a user has at most 16 prefixes, and the cluster's grant sets the quota")
public record RaftUserSpec(
    @JsonPropertyDescription(
            "Name of the RaftCluster. If you change it, the user leaves the former cluster")
        @Required
        @Size(min = 1, max = 40)
        @Pattern("^[a-z0-9][-a-z0-9]*$")
        String cluster,
    @JsonPropertyDescription(
            "Namespace of the RaftCluster, if that is another one. The cluster must have a grant for this user's namespace")
        @Size(max = 63)
        @Pattern("^[a-z0-9][-a-z0-9]*$")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String clusterNamespace,
    @JsonPropertyDescription(
            "How the user logs in. A certificate needs spec.tls.clientCertificates of the RaftCluster")
        @Default("password")
        Login login,
    @JsonPropertyDescription("The Secret with the password. Without it, the operator generates one")
        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = PasswordSecret.class)
        PasswordSecret passwordSecret,
    @JsonPropertyDescription(
            "The keys that the user may use. With clusterNamespace, they must lie within the grant, and a user without prefixes gets all that is granted")
        @Size(max = 100)
        List<PrefixSpec> prefixes,
    @JsonPropertyDescription(
            "Annotations for the user's Secret, for example for a tool that restarts pods when it changes")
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
    clusterNamespace = clusterNamespace == null ? "" : clusterNamespace;
    login = login == null ? Login.PASSWORD : login;
    passwordSecret = passwordSecret == null ? PasswordSecret.NONE : passwordSecret;
    prefixes = prefixes == null ? List.of() : List.copyOf(prefixes);
    secretAnnotations = secretAnnotations == null ? Map.of() : Map.copyOf(secretAnnotations);
  }
}
