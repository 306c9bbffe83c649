package sys.storage.raftcluster.operator.users.login;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raftcluster.api.Protection;
import sys.storage.raftcluster.operator.tls.MemberKeyMaterial;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/**
 * The entries of a Secret from which an application takes everything that it needs to connect.
 *
 * @param members the files with the members' CA; empty if the endpoint uses plain text
 * @param certificate the user's own; it counts only with TLS
 */
public record LoginEntries(
    String endpoint,
    String user,
    Optional<String> password,
    Optional<MemberKeyMaterial> members,
    Optional<MemberKeyMaterial> certificate) {

  /** The variables for etcdctl expect the files here. */
  private static final String MOUNT_PATH = "/etc/raft-user/";

  private static final int PASSWORD_BYTES = 24;
  private static final SecureRandom RANDOM = new SecureRandom();

  public static String drawPassword() {
    byte[] bytes = new byte[PASSWORD_BYTES];
    RANDOM.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  /** Returns the Secret's data, in Base64. */
  public SortedMap<String, String> data() {
    var texts = new TreeMap<String, String>();
    texts.put("endpoints", endpoint);
    texts.put("ETCDCTL_ENDPOINTS", endpoint);
    texts.put("username", user);
    password.ifPresent(it -> {
      texts.put(Protection.PASSWORD, it);
      texts.put("ETCDCTL_USER", user);
      texts.put("ETCDCTL_PASSWORD", it);
    });
    members.ifPresent(it -> addFile(texts, "ETCDCTL_CACERT", TlsFiles.AUTHORITY, it));
    certificate
        .filter(_ -> members.isPresent())
        .ifPresent(it -> {
          addFile(texts, "ETCDCTL_CERT", TlsFiles.CERTIFICATE, it);
          addFile(texts, "ETCDCTL_KEY", TlsFiles.KEY, it);
        });
    texts.replaceAll((_, text) -> SecretTexts.encode(text));
    return texts;
  }

  private static void addFile(
      Map<String, String> texts, String variable, String file, MemberKeyMaterial from) {
    texts.put(file, Objects.requireNonNull(from.texts().get(file)));
    texts.put(variable, MOUNT_PATH + file);
  }

  @Override
  public String toString() {
    return "the login of " + user;
  }
}
