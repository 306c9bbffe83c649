package sys.storage.raftcluster.operator.process.clients;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/** Clients of the Kubernetes API, from a kubeconfig or from within a pod. */
public final class KubeClients {

  /** DER of the object identifier id-ecPublicKey, 1.2.840.10045.2.1. */
  private static final String EC_IDENTIFIER = "06072a8648ce3d0201";

  private static final int REPETITIONS = 2;

  /** Half of the time within which the Lease must be renewed. */
  private static final int REQUEST_TIMEOUT_MILLIS = 5_000;

  /** Shared by all clients, because loading the Kubernetes model takes seconds of CPU time. */
  private static final KubernetesSerialization SERIALIZATION =
      new KubernetesSerialization(LenientJsonHandler.mapper(), true);

  private KubeClients() {}

  /**
   * Creates a client from the configuration in the environment: {@code KUBECONFIG}, {@code
   * ~/.kube/config}, or the pod's service account.
   */
  public static KubernetesClient fromEnvironment() {
    return impatient(Config.autoConfigure(null));
  }

  /**
   * Creates a client from a kubeconfig.
   *
   * @param kubeconfig the contents of the kubeconfig file
   */
  public static KubernetesClient fromKubeconfig(String kubeconfig) {
    return impatient(Config.fromKubeconfig(kubeconfig));
  }

  /**
   * Creates a client whose requests fail quickly, because a failed pass is repeated with fresh
   * data. By default the client retries every request for two minutes, even a Lease renewal, so a
   * disconnected operator would believe for that long that it still holds the Lease. A few retries
   * are still needed, because the API server responds with 429 for a second after a CRD is
   * installed.
   */
  static KubernetesClient impatient(Config config) {
    config.setRequestRetryBackoffLimit(REPETITIONS);
    config.setRequestTimeout(REQUEST_TIMEOUT_MILLIS);
    return of(withPlainExceptions(config));
  }

  /**
   * Removes wildcards from the no-proxy list. The client refuses to start if an entry has a
   * wildcard, although curl and other tools accept wildcards. An entry such as {@code
   * *.corp.example} keeps its meaning, because the client matches the same hosts for {@code
   * .corp.example}.
   */
  private static Config withPlainExceptions(Config config) {
    if (config.getNoProxy() == null) {
      return config;
    }
    List<String> plain = new ArrayList<>();
    for (String entry : config.getNoProxy()) {
      if (entry.strip().equals("*")) {
        config.setHttpProxy(null);
        config.setHttpsProxy(null);
      }
      String host = entry.strip().replaceFirst("^\\*+", "");
      if (host.matches("[A-Za-z0-9.:/-]+")) {
        plain.add(host);
      }
    }
    config.setNoProxy(plain.toArray(String[]::new));
    return config;
  }

  /** Creates a client that keeps the timeouts of the configuration. */
  public static KubernetesClient of(Config config) {
    return builder(config).build();
  }

  /** Returns a client builder, after setting the key algorithm if the key is an EC key. */
  public static KubernetesClientBuilder builder(Config config) {
    if (isEllipticCurve(clientKey(config))) {
      config.setClientKeyAlgo("EC");
    }
    return new KubernetesClientBuilder()
        .withConfig(config)
        .withKubernetesSerialization(SERIALIZATION);
  }

  /** Detects an EC key, as used by k3s and others. The client assumes RSA unless told otherwise. */
  static boolean isEllipticCurve(String pem) {
    if (pem.contains("BEGIN EC PRIVATE KEY")) {
      return true;
    }
    String body = pem.replaceAll("-----[^-]*-----", "").replaceAll("\\s", "");
    try {
      return HexFormat.of().formatHex(Base64.getDecoder().decode(body)).contains(EC_IDENTIFIER);
    } catch (IllegalArgumentException e) {
      return false; // Not a PEM file: the client itself reports it better.
    }
  }

  private static String clientKey(Config config) {
    try {
      if (config.getClientKeyData() != null) {
        return new String(
            Base64.getMimeDecoder().decode(config.getClientKeyData()), StandardCharsets.US_ASCII);
      }
      if (config.getClientKeyFile() != null) {
        return Files.readString(Path.of(config.getClientKeyFile()));
      }
      return "";
    } catch (IOException | IllegalArgumentException e) {
      return ""; // The client reports an unreadable key itself, with the name of the file.
    }
  }
}
