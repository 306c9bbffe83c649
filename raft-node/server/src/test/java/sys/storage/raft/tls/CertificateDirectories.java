package sys.storage.raft.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static sys.storage.raft.client.tls.TlsFiles.AUTHORITY;
import static sys.storage.raft.client.tls.TlsFiles.CERTIFICATE;
import static sys.storage.raft.client.tls.TlsFiles.CLIENT_AUTHORITY;
import static sys.storage.raft.client.tls.TlsFiles.KEY;
import static sys.storage.raft.tls.TestAuthority.pem;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.tls.TestAuthority.Issued;

/** Generates TLS directories as administrators and their tools write them. */
final class CertificateDirectories {

  /** The address in every member's certificate. */
  static final String HOST = "127.0.7.1";

  /** What makes a directory unusable, with the file and the reason that a member must report. */
  enum Defect {
    MISSING_KEY(KEY, "unreadable"),
    OTHER_KEY(KEY, "key_mismatch"),
    ENCRYPTED_KEY(KEY, "invalid"),
    ISSUER_FIRST(KEY, "key_mismatch"),
    HALF_WRITTEN(CERTIFICATE, "invalid"),
    DEEPLY_NESTED(CERTIFICATE, "invalid"),
    TOO_LONG_CHAIN(CERTIFICATE, "invalid"),
    EXPIRED(CERTIFICATE, "expired"),
    EXPIRED_ISSUER(CERTIFICATE, "expired"),
    EARLY(CERTIFICATE, "not_yet_valid"),
    SERVER_ONLY(CERTIFICATE, "wrong_usage"),
    MISSING_ISSUER(CERTIFICATE, "untrusted"),
    SIGNED_FOR_CLIENTS(CERTIFICATE, "untrusted"),
    COMMENTED_OUT_CA(AUTHORITY, "invalid"),
    HUGE_CA(AUTHORITY, "unreadable"),
    CLIENT_CA_BELOW_MEMBERS_CA(CLIENT_AUTHORITY, "invalid"),
    UNKNOWN_MODE(TlsFiles.MODE, "invalid"),
    EMPTY_SETTING(TlsFiles.CLIENT_CERTIFICATES, "invalid");

    final String file;
    final String reason;

    Defect(String file, String reason) {
      this.file = file;
      this.reason = reason;
    }
  }

  /**
   * A usable directory.
   *
   * @param files the texts by file name, with one character for each byte
   */
  record Usable(Map<String, String> files, X509Certificate certificate) {}

  private static final int PAST = -3;
  private static final int TODAY = 0;
  private static final int FUTURE = 3;

  private final Random random;
  private final SecureRandom keyRandom = SecureRandom.getInstance("SHA1PRNG");
  private final List<KeyPair> memberKeys;
  private final Issued root;
  private final Issued upper;
  private final Issued lower;
  private final Issued expiredLower;
  private final Issued crossSigned;
  private final Issued stranger;
  private final Issued clients;
  private final List<Issued> extras;
  private long serial;

  CertificateDirectories(long seed) throws Exception {
    random = new Random(seed);
    keyRandom.setSeed(seed);
    memberKeys = List.of(keys("EC", 256), keys("EC", 384), keys("RSA", 2048), keys("Ed25519", 255));
    root = authority("root", Optional.empty());
    stranger = authority("stranger", Optional.empty());
    clients = authority("clients", Optional.empty());
    upper = authority("upper", Optional.of(root));
    lower = authority("lower", Optional.of(upper));
    expiredLower = sign("lower", lower.keys(), Optional.of(upper), PAST);
    crossSigned = sign("lower", lower.keys(), Optional.of(stranger), TODAY);
    Issued namesake = authority("lower", Optional.of(upper));
    Issued expiredCrossRoot = sign("root", root.keys(), Optional.of(stranger), PAST);
    extras =
        List.of(
            root, upper, lower, stranger, expiredLower, crossSigned, namesake, expiredCrossRoot);
  }

  /** Returns the only CA that a client needs to trust. */
  String root() {
    return pems(root);
  }

  Map<String, String> tidy() throws Exception {
    return files(member(root, TODAY));
  }

  /** The members trust an intermediate CA, which an unknown root has signed too. */
  Map<String, String> crossSigned() throws Exception {
    return put(
        files(member(lower, TODAY), crossSigned, lower, upper), AUTHORITY, pems(lower, root));
  }

  Usable usable() throws Exception {
    int depth = random.nextInt(3);
    Issued member = member(List.of(root, upper, lower).get(depth), TODAY);
    var issuers = new ArrayList<>(List.of(upper, lower).subList(0, depth));
    extras.stream().filter(_ -> random.nextInt(3) == 0).forEach(issuers::add);
    if (random.nextInt(4) == 0) {
      issuers.add(member);
    }
    Collections.shuffle(issuers, random);
    String chain = pems(member) + pems(issuers.toArray(Issued[]::new));
    PrivateKey secret = member.keys().getPrivate();
    String key = pick(List.of(traditional(secret), block("PRIVATE KEY", secret.getEncoded())));
    var files = new TreeMap<String, String>();
    files.put(CERTIFICATE, pick(List.of(chain, chain, chain + key, key + chain)));
    files.put(KEY, pick(List.of(key, key, chain + key)));
    files.put(
        AUTHORITY, pick(List.of(root(), pems(root, root), pems(upper, root), pems(root, lower))));
    if (random.nextBoolean()) {
      files.put(CLIENT_AUTHORITY, pems(clients));
    }
    files.replaceAll((_, text) -> decorate(text));
    return new Usable(files, member.certificate());
  }

  /** Writes PKCS#1, or SEC 1 with the curve. The JDK omits the curve there, and etcd needs it. */
  private static String traditional(PrivateKey key) throws IOException {
    if (!(key instanceof ECPrivateKey elliptic)) {
      return pem(key);
    }
    var curve =
        PrivateKeyInfo.getInstance(key.getEncoded()).getPrivateKeyAlgorithm().getParameters();
    int bits = elliptic.getParams().getOrder().bitLength();
    return block(
        "EC PRIVATE KEY",
        new org.bouncycastle.asn1.sec.ECPrivateKey(bits, elliptic.getS(), curve).getEncoded());
  }

  private String decorate(String pem) {
    return pick(
        List.of(
            pem,
            pem.strip(),
            pem.replace("\n", "\r\n"),
            pem.replace("\n", " \n"),
            pem.replace("-----BEGIN", "\nsubject=O = Müller\n-----BEGIN"),
            "0 s:CN = member\n" + pem + "---\nend of the bundle\n"));
  }

  Map<String, String> with(Defect defect) throws Exception {
    Issued member = member(root, TODAY);
    String own = pems(member);
    Map<String, String> files = files(member);
    return switch (defect) {
      case MISSING_KEY -> Map.of(CERTIFICATE, own, AUTHORITY, root());
      case OTHER_KEY -> put(files, KEY, pem(stranger.keys().getPrivate()));
      case ENCRYPTED_KEY -> put(files, KEY, block("ENCRYPTED PRIVATE KEY", new byte[99]));
      case ISSUER_FIRST -> put(files, CERTIFICATE, root() + own);
      case HALF_WRITTEN ->
          put(files, CERTIFICATE, own.substring(0, random.nextInt(own.length() - 2)));
      case DEEPLY_NESTED -> put(files, CERTIFICATE, "\060\200".repeat(400_000));
      case TOO_LONG_CHAIN -> longChain();
      case EXPIRED -> files(member(root, PAST));
      case EXPIRED_ISSUER -> files(member(lower, TODAY), upper, expiredLower);
      case EARLY -> files(member(root, FUTURE));
      case SERVER_ONLY ->
          files(
              sign(
                  "member",
                  member.keys(),
                  Optional.of(root),
                  TODAY,
                  KeyPurposeId.id_kp_serverAuth));
      case MISSING_ISSUER -> files(member(lower, TODAY), upper);
      case SIGNED_FOR_CLIENTS ->
          put(files(member(clients, TODAY)), CLIENT_AUTHORITY, pems(clients));
      case COMMENTED_OUT_CA -> put(files, AUTHORITY, "# " + root());
      case HUGE_CA -> put(files, AUTHORITY, root().repeat(5_000));
      case CLIENT_CA_BELOW_MEMBERS_CA ->
          put(
              files(member(upper, TODAY), upper),
              CLIENT_AUTHORITY,
              pems(pick(List.of(root, upper, lower))));
      case UNKNOWN_MODE -> put(files, TlsFiles.MODE, pem(member.keys().getPrivate()));
      case EMPTY_SETTING -> put(files, TlsFiles.CLIENT_CERTIFICATES, "");
    };
  }

  /** Returns a directory with one changed byte inside a PEM block. It may still be usable. */
  Map<String, String> damaged() throws Exception {
    Map<String, String> files = files(member(upper, TODAY), upper);
    String file = pick(List.copyOf(files.keySet()));
    String text = files.getOrDefault(file, "");
    String line = pick(text.lines().filter(it -> !it.startsWith("-")).toList());
    byte[] bytes = Base64.getDecoder().decode(line);
    bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
    return put(files, file, text.replace(line, Base64.getEncoder().encodeToString(bytes)));
  }

  /** Replaces the contents of a directory, file by file in a random order. */
  void write(Path directory, Map<String, String> files) throws IOException {
    Files.createDirectories(directory);
    List<String> names =
        Arrays.asList(
            CERTIFICATE,
            KEY,
            AUTHORITY,
            CLIENT_AUTHORITY,
            TlsFiles.MODE,
            TlsFiles.CLIENT_CERTIFICATES);
    Collections.shuffle(names, random);
    for (String name : names) {
      Path file = directory.resolve(name);
      if (!files.containsKey(name)) {
        Files.deleteIfExists(file);
      } else if (random.nextBoolean()) {
        Files.writeString(file, files.get(name), ISO_8859_1);
      } else {
        Path fresh = Files.writeString(directory.resolve("fresh"), files.get(name), ISO_8859_1);
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
      }
    }
  }

  private Map<String, String> longChain() throws Exception {
    var issuers = new ArrayList<>(List.of(root));
    while (issuers.size() < 12) {
      issuers.add(authority("level " + issuers.size(), Optional.of(issuers.getLast())));
    }
    return files(member(issuers.getLast(), TODAY), issuers.toArray(Issued[]::new));
  }

  private Map<String, String> files(Issued member, Issued... issuers) {
    return new TreeMap<>(
        Map.of(
            CERTIFICATE,
            pems(member) + pems(issuers),
            KEY,
            pem(member.keys().getPrivate()),
            AUTHORITY,
            root()));
  }

  private static Map<String, String> put(Map<String, String> files, String name, String text) {
    files.put(name, text);
    return files;
  }

  private static String pems(Issued... all) {
    return Stream.of(all).map(it -> pem(it.certificate())).collect(Collectors.joining());
  }

  private static String block(String label, byte[] bytes) {
    return pem(new PemObject(label, bytes));
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private KeyPair keys(String algorithm, int bits) throws GeneralSecurityException {
    var generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(bits, keyRandom);
    return generator.generateKeyPair();
  }

  private Issued authority(String name, Optional<Issued> issuer) throws Exception {
    return sign(name, keys("EC", 256), issuer, TODAY);
  }

  private Issued member(Issued issuer, int day) throws Exception {
    return sign(
        "member",
        pick(memberKeys),
        Optional.of(issuer),
        day,
        KeyPurposeId.id_kp_serverAuth,
        KeyPurposeId.id_kp_clientAuth);
  }

  /**
   * Signs a certificate that is valid for two days.
   *
   * @param day the middle of that period, in days from today
   * @param purposes none for a CA
   */
  private Issued sign(
      String name, KeyPair keys, Optional<Issued> issuer, int day, KeyPurposeId... purposes)
      throws Exception {
    var subject = new X500Principal("CN=" + name);
    var builder =
        new JcaX509v3CertificateBuilder(
            issuer.map(it -> it.certificate().getSubjectX500Principal()).orElse(subject),
            BigInteger.valueOf(++serial),
            Date.from(Instant.now().plus(Duration.ofDays(day - 1L))),
            Date.from(Instant.now().plus(Duration.ofDays(day + 1L))),
            subject,
            keys.getPublic());
    builder.addExtension(
        Extension.basicConstraints, true, new BasicConstraints(purposes.length == 0));
    if (purposes.length > 0) {
      builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
      builder.addExtension(
          Extension.subjectAlternativeName,
          false,
          new GeneralNames(new GeneralName(GeneralName.iPAddress, HOST)));
    }
    var signer =
        new JcaContentSignerBuilder("SHA256withECDSA")
            .setSecureRandom(keyRandom)
            .build(issuer.map(Issued::keys).orElse(keys).getPrivate());
    return new Issued(
        new JcaX509CertificateConverter().getCertificate(builder.build(signer)), keys);
  }
}
