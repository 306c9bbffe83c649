package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** A short hash that changes whenever the desired object changes. */
public final class Digest {

  private static final KubernetesSerialization JSON = new KubernetesSerialization();
  private static final int BYTES = 8;

  private Digest() {}

  static String of(KubernetesResource object) {
    return of(JSON.asJson(object));
  }

  /** Returns the start of the text's SHA-256 hash, in hexadecimal. */
  public static String of(String text) {
    try {
      byte[] hash =
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(hash, 0, BYTES);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
