package sys.storage.raftcluster.operator.tls;

import io.fabric8.kubernetes.api.model.Secret;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raftcluster.api.Protection;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.TlsSpec;
import sys.storage.raftcluster.operator.pass.reason.HealthReason;
import sys.storage.raftcluster.operator.workload.DesiredObjects;
import sys.storage.raftcluster.operator.workload.Drift;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/** The actual and the desired contents of one cluster's TLS Secrets. */
public final class TlsSecretContents {

  private static final String STAGE = "storage.sys/tls-stage";
  private static final String SINCE = "storage.sys/authorities-changed-at";

  private final RaftCluster cluster;
  private final TlsSpec asked;
  private final MemberHostNames hosts;
  private final TlsObjects found;
  private final Instant now;
  private final Optional<CertificateRotation> held;
  private final Optional<CertificateSource> source;
  private final Optional<CertificateRefusal> refusal;

  public TlsSecretContents(RaftCluster cluster, TlsObjects found, Instant now) {
    this.cluster = cluster;
    this.asked = Protection.of(cluster).tls();
    this.hosts = MemberHostNames.of(cluster);
    this.found = found;
    this.now = now;
    this.held = held(found, now);
    UserCertificateVerdict offer =
        asked.secretName().isEmpty()
            ? new UserCertificateVerdict.None()
            : UserCertificateValidator.inspect(
                asked.secretName(), found.given(), hosts.needed(cluster.getSpec().replicas()), now);
    this.source =
        switch (offer) {
          case UserCertificateVerdict.Good(MemberKeyMaterial files) ->
              Optional.of(new CertificateSource.Given(files));
          case UserCertificateVerdict.Refused _ -> Optional.empty();
          case UserCertificateVerdict.None _ ->
              found
                  .authority()
                  .filter(_ -> asked.selfSigned())
                  // A method reference would load and verify Bouncy Castle even without TLS.
                  .flatMap(secret -> CertificateAuthority.of(secret))
                  .map(authority -> new CertificateSource.Own(authority, hosts, now));
        };
    this.refusal =
        !found.taken().isEmpty() && asked.asked()
            ? Optional.of(new CertificateRefusal(HealthReason.NAME_TAKEN, taken(found.taken())))
            : offer instanceof UserCertificateVerdict.Refused(CertificateRefusal why)
                ? Optional.of(why)
                : Optional.empty();
  }

  private static String taken(List<String> secrets) {
    return ("%s already exists and does not belong to this cluster, so the operator leaves it alone:"
            + " delete it")
        .formatted(String.join(", ", secrets));
  }

  /** Returns the cluster's stage, as recorded in the members' Secret. */
  public static TlsStage stage(TlsObjects found) {
    return found.members().map(TlsSecretContents::stage).orElse(TlsStage.OFF);
  }

  /**
   * Parses the stage. An invalid value is read as {@link TlsStage#BOTH}, because members then
   * accept both TLS and plain text, so that no member is cut off.
   */
  private static TlsStage stage(Secret members) {
    String text = members.getMetadata().getAnnotations().getOrDefault(STAGE, "");
    return Stream.of(TlsStage.BOTH, TlsStage.REQUIRED, TlsStage.LEAVING)
        .filter(stage -> stage.text().equals(text))
        .findFirst()
        .orElse(TlsStage.BOTH);
  }

  /** Returns why the requested certificate is withheld from the members. */
  public Optional<CertificateRefusal> refusal() {
    return refusal;
  }

  /** Whether a usable certificate exists for the members. */
  public boolean areAvailable() {
    return found.taken().isEmpty() && (!asked.asked() || held.isPresent() || source.isPresent());
  }

  /** Returns the step of a change of the certificate authority, if one is under way. */
  public Optional<AuthorityChange> authorityChange() {
    return held.flatMap(rotation -> source.flatMap(rotation::step));
  }

  /** Returns the files with the certificate that the members present now. */
  public Optional<MemberKeyMaterial> shown() {
    return held.map(CertificateRotation::files);
  }

  /**
   * Returns the desired state of a Secret.
   *
   * @param stage the stage that the members should be at
   * @return empty when the Secret should not exist, or when there is no certificate for it
   */
  public Optional<Secret> wanted(TlsSecret which, TlsStage stage) {
    return switch (which) {
      case AUTHORITY -> authority(stage).map(this::secret);
      case USER_AUTHORITY ->
          asked.clientCertificates()
              ? Optional.of(
                  filled(
                      empty(which),
                      UserCertificates.wanted(hosts.names().cluster(), found.userAuthority(), now)
                          .texts()))
              : Optional.empty();
      case MEMBERS ->
          stage == TlsStage.OFF ? Optional.empty() : next().map(it -> secret(it, stage));
    };
  }

  /** Describes how a Secret differs from its desired state, without revealing its contents. */
  public Optional<String> difference(TlsSecret which, TlsStage stage) {
    if (!found.taken().isEmpty()) {
      return Optional.empty(); // No Secret is written until the name conflict is resolved.
    }
    Optional<Secret> wanted = wanted(which, stage);
    Optional<Secret> present = found.get(which);
    if (wanted.isEmpty()) {
      return present.filter(_ -> which != TlsSecret.MEMBERS).map(_ -> "no longer needed");
    }
    if (present.isEmpty()) {
      return Optional.of("missing");
    }
    return hasFiles(data(present.get()), data(wanted.get()))
        ? Drift.between(withoutData(wanted.get()), withoutData(present.get()))
        : Optional.of("its files differ from the desired ones");
  }

  /** Further keys are ignored, except the one that would make the members trust more clients. */
  private static boolean hasFiles(Map<String, String> present, Map<String, String> wanted) {
    return Stream.concat(wanted.keySet().stream(), Stream.of(TlsFiles.CLIENT_AUTHORITY))
        .allMatch(file -> Objects.equals(present.get(file), wanted.get(file)));
  }

  private static Map<String, String> data(Secret secret) {
    return Optional.ofNullable(secret.getData()).orElse(Map.of());
  }

  private static Secret withoutData(Secret secret) {
    return secret.toBuilder().withData(Map.of()).build();
  }

  // ---- The authority ---------------------------------------------------------------------------

  private Optional<CertificateAuthority> authority(TlsStage stage) {
    Optional<CertificateAuthority> present = found.authority().flatMap(CertificateAuthority::of);
    if (!asked.asked() && stage != TlsStage.OFF) {
      return present; // Keep it until TLS is fully off, in case the user turns TLS on again.
    }
    return asked.selfSigned()
        ? present.filter(it -> it.mayGoOn(now)).or(() -> Optional.of(draw()))
        : Optional.empty();
  }

  private Secret secret(CertificateAuthority authority) {
    return filled(empty(TlsSecret.AUTHORITY), authority.texts());
  }

  // ---- The members' certificate ----------------------------------------------------------------

  private static Optional<CertificateRotation> held(TlsObjects found, Instant now) {
    return found
        .members()
        .flatMap(secret ->
            MemberKeyMaterial.of(secret)
                .map(files -> new CertificateRotation(files, since(secret, now))));
  }

  private static Optional<Instant> since(Secret members, Instant now) {
    try {
      return Optional.ofNullable(members.getMetadata().getAnnotations().get(SINCE))
          .map(Instant::parse)
          .filter(it -> !it.isAfter(now));
    } catch (DateTimeException e) {
      return Optional.empty(); // The value was edited and is invalid.
    }
  }

  private Optional<CertificateRotation> next() {
    if (!asked.asked()) {
      return held.filter(it -> it.files().notAfter().isAfter(now))
          // While TLS is being turned off, members need a certificate until all have restarted.
          .or(() ->
              Optional.of(
                  CertificateRotation.begin(new CertificateSource.Own(draw(), hosts, now).next())));
    }
    return source.isEmpty()
        ? held
        : source.map(from ->
            held.map(it -> it.next(from, now))
                .orElseGet(() -> CertificateRotation.begin(from.next())));
  }

  private CertificateAuthority draw() {
    return CertificateAuthority.draw(hosts.names().cluster(), now);
  }

  private Secret secret(CertificateRotation rotation, TlsStage stage) {
    var texts = new TreeMap<>(trustingUsers(rotation.files()).texts());
    texts.put(TlsFiles.MODE, stage.mode().wireName());
    texts.put(
        TlsFiles.CLIENT_CERTIFICATES,
        asked.clientCertificates() ? TlsFiles.REQUIRED : TlsFiles.OPTIONAL);
    Secret secret = empty(TlsSecret.MEMBERS);
    var annotations = new TreeMap<>(secret.getMetadata().getAnnotations());
    annotations.put(STAGE, stage.text());
    rotation.since().ifPresent(at -> annotations.put(SINCE, at.toString()));
    secret.getMetadata().setAnnotations(annotations);
    return filled(secret, texts);
  }

  private MemberKeyMaterial trustingUsers(MemberKeyMaterial files) {
    var trusted = new LinkedHashSet<>(files.clientAuthorities());
    found
        .userAuthority()
        .flatMap(UserCertificates::of)
        .ifPresent(it -> {
          if (source.isEmpty()) {
            // The files are the present ones then, which have the former authorities too.
            trusted.removeIf(it::isOfSameCluster);
          }
          trusted.addAll(
              it.trusted(shown().map(MemberKeyMaterial::clientAuthorities).orElse(List.of()), now));
        });
    return files.trustingClientsOf(List.copyOf(trusted));
  }

  private Secret empty(TlsSecret which) {
    var objects = new DesiredObjects(cluster, Optional.empty());
    String name = which.nameIn(hosts.names());
    return which == TlsSecret.MEMBERS ? objects.secret(name) : objects.secretOfData(name);
  }

  private static Secret filled(Secret secret, Map<String, String> texts) {
    var data = new TreeMap<String, String>();
    texts.forEach((key, text) -> data.put(key, SecretTexts.encode(text)));
    secret.setData(data);
    return secret;
  }
}
