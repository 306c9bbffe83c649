package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** How the Service for clients is exposed. */
public record ClientServiceSpec(
    @JsonPropertyDescription(
            "Type of the Service. NodePort and LoadBalancer admit clients from outside Kubernetes,"
                + " so enable TLS and authentication first")
        @Default("ClusterIP")
        ServiceType type,
    @JsonPropertyDescription(
            "Annotations for this Service only, such as the settings of a load balancer. They take"
                + " precedence over spec.annotations")
        Map<String, String> annotations,
    @JsonPropertyDescription(
            "Leaves out appProtocol: tcp, because an HTTPRoute or GRPCRoute refuses such a backend. Turn off the retries of the Gateway and of any service mesh, which may otherwise repeat writes")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        boolean behindGateway) {

  /** A Service that only pods can reach. */
  public static final ClientServiceSpec DEFAULTS = new ClientServiceSpec();

  public ClientServiceSpec {
    type = type == null ? ServiceType.CLUSTER_IP : type;
    annotations =
        annotations == null
            ? Map.of()
            : Collections.unmodifiableSortedMap(new TreeMap<>(annotations));
  }

  /** The value of an absent field. */
  public ClientServiceSpec() {
    this(ServiceType.CLUSTER_IP, Map.of(), false);
  }
}
