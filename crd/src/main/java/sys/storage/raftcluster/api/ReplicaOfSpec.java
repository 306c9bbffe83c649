package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import sys.storage.raft.client.admin.PrimaryAccess;

/** The primary cluster that a standby copies. */
public record ReplicaOfSpec(
    @JsonPropertyDescription(
            "URLs of the primary's client port, for example https://eu.example:8080, or http://etcd:2379 for an etcd")
        @Required
        @Size(min = 1, max = PrimaryAccess.MAX_ENDPOINTS)
        @ValidationRule(
            value =
                "self.all(e, e.matches(r'^https?://("
                    + ReplicaOfSpec.HOST
                    + ")(:[0-9]{1,5})?/?$'))",
            // The message omits the value, because a wrong URL may contain a password.
            message =
                "each endpoint of replicaOf must have the form https://HOST:PORT or"
                    + " http://HOST:PORT: put credentials in the Secret that secretName names")
        List<String> endpoints,
    @JsonPropertyDescription(
            "Name of a Secret in the same namespace with the credentials for the primary. It may"
                + " contain username and password (a user with the role root), ca.crt (the CA to"
                + " trust), and tls.crt and tls.key (a client certificate)")
        @Size(max = 253)
        @ValidationRule(
            value = "self.matches('^([a-z0-9]([-.a-z0-9]*[a-z0-9])?)?$')",
            messageExpression =
                "'secretName ' + self + ' is not the name of a Secret in the same namespace'")
        String secretName,
    @JsonPropertyDescription(
            "What happens when replicaOf is removed and the primary does not hand over. planned (the default): the standby waits until you confirm the code in the condition Promoted. automatic: it takes over once the primary has not answered for 10 s, although that may still accept writes. forced: the standby takes over after 10 s, even from a primary that answers. With kind etcd, automatic is the same as planned, and forced takes over even from an etcd that is lost or still runs")
        @Size(max = 16)
        @ValidationRule(
            value = "self in ['', 'automatic', 'planned', 'forced']",
            messageExpression =
                "'promotion ' + self + ' is unknown: use automatic, planned or forced'")
        String promotion,
    @JsonPropertyDescription(
            "What the primary is: raftcluster (the default), or etcd for a move from a running etcd 3.4 or later. With etcd, removing replicaOf stops etcd's writes, and the cluster takes over once etcd is shut down. Until then, setting replicaOf again undoes the switch")
        @Size(max = 16)
        @ValidationRule(
            value = "self in ['', 'raftcluster', 'etcd']",
            messageExpression = "'kind ' + self + ' is unknown: use raftcluster or etcd'")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String kind) {

  /** The field is absent: the cluster is not a standby. */
  public static final ReplicaOfSpec NONE = new ReplicaOfSpec();

  /** The hosts that {@link java.net.URI} accepts: a name, an IPv4 address or an IPv6 address. */
  private static final String HOST =
      "([a-zA-Z0-9]([-a-zA-Z0-9]*[a-zA-Z0-9])?[.])*[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?[.]?"
          + "|((25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])"
          + "|\\[[0-9a-fA-F:.]+\\]";

  public ReplicaOfSpec {
    endpoints = endpoints == null ? List.of() : List.copyOf(endpoints);
    secretName = secretName == null ? "" : secretName;
    promotion = promotion == null ? "" : promotion;
    kind = kind == null ? "" : kind;
  }

  /** The value that is not serialized. */
  public ReplicaOfSpec() {
    this(List.of(), "", "", "");
  }

  /** Whether the primary is an etcd. */
  public boolean namesEtcd() {
    return kind.equals("etcd");
  }

  /** Whether the field is present. */
  public boolean asked() {
    return !endpoints.isEmpty();
  }
}
