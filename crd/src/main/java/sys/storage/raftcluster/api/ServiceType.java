package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/** From where clients can reach a Service. */
public enum ServiceType {
  @JsonProperty("ClusterIP")
  CLUSTER_IP,
  @JsonProperty("NodePort")
  NODE_PORT,
  @JsonProperty("LoadBalancer")
  LOAD_BALANCER;

  /** The value of {@code spec.type} in a Service. */
  public String text() {
    return switch (this) {
      case CLUSTER_IP -> "ClusterIP";
      case NODE_PORT -> "NodePort";
      case LOAD_BALANCER -> "LoadBalancer";
    };
  }
}
