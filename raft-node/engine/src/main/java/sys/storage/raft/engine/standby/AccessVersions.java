package sys.storage.raft.engine.standby;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.client.admin.PromotionMode;

/** Chooses the version of an access to etcd, which is all that a member reports about it. */
public final class AccessVersions {
  private static final String FORCED = "-forced";

  /** The rounds of hashing. The digest covers a password, so it must be slow to guess. */
  private static final int ITERATIONS = 50_000;

  private static final int BITS = 64;

  private AccessVersions() {}

  /** Equal contents get an equal version, so that a repeated command interrupts no transfer. */
  public static PrimaryAccess versioned(PrimaryAccess access, UUID cluster) {
    try {
      char[] contents = Json.MAPPER.writeValueAsString(access).toCharArray();
      var spec =
          new PBEKeySpec(
              contents, cluster.toString().getBytes(StandardCharsets.UTF_8), ITERATIONS, BITS);
      byte[] digest =
          SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256").generateSecret(spec).getEncoded();
      return with(access, HexFormat.of().formatHex(digest), access.promotion());
    } catch (JsonProcessingException | GeneralSecurityException e) {
      throw new IllegalStateException("cannot compute the version of the access", e);
    }
  }

  public static boolean isForced(String version) {
    return version.endsWith(FORCED);
  }

  /** Makes an access force the promotion, or takes that back. */
  public static PrimaryAccess withForce(PrimaryAccess access, boolean forced) {
    String version = access.version();
    if (forced == isForced(version)) {
      return access;
    }
    return forced
        ? with(access, version + FORCED, Optional.of(PromotionMode.FORCED))
        : with(access, version.substring(0, version.length() - FORCED.length()), Optional.empty());
  }

  private static PrimaryAccess with(
      PrimaryAccess access, String version, Optional<PromotionMode> promotion) {
    return new PrimaryAccess(
        version,
        access.endpoints(),
        access.login(),
        access.authority(),
        access.certificate(),
        access.key(),
        promotion,
        access.kind());
  }
}
