package sys.storage.raft.client.tls;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The names of the files in a member's TLS directory. They are also the keys of the Secret that is
 * mounted there. The first three are the conventional keys of a Kubernetes TLS Secret.
 */
public final class TlsFiles {

  /** The member's certificate, followed by any intermediate certificates. */
  public static final String CERTIFICATE = "tls.crt";

  public static final String KEY = "tls.key";

  /** The CA certificates against which members and clients are verified. */
  public static final String AUTHORITY = "ca.crt";

  /** Optional: further CA certificates, against which only clients are verified. */
  public static final String CLIENT_AUTHORITY = "client-ca.crt";

  /** Contains a {@link TlsMode}. Without this file, the mode is {@link TlsMode#REQUIRED}. */
  public static final String MODE = "mode";

  /** Whether clients must also present a certificate: {@link #REQUIRED} or {@link #OPTIONAL}. */
  public static final String CLIENT_CERTIFICATES = "client-certificates";

  public static final String REQUIRED = "required";

  /** Client certificates are optional. This is the default if the file does not exist. */
  public static final String OPTIONAL = "optional";

  private TlsFiles() {}

  /**
   * Returns the digest that a member reports once it uses these files. The key is no part of it.
   *
   * @param files the text of each file, keyed by its name
   * @param clientCertificates whether clients must present a certificate
   */
  public static String digest(Map<String, String> files, boolean clientCertificates) {
    var text = new StringBuilder(clientCertificates ? REQUIRED : OPTIONAL);
    for (String name : List.of(CERTIFICATE, AUTHORITY, CLIENT_AUTHORITY)) {
      text.append('|').append(files.getOrDefault(name, "").strip());
    }
    return UUID.nameUUIDFromBytes(text.toString().getBytes(StandardCharsets.UTF_8)).toString();
  }
}
