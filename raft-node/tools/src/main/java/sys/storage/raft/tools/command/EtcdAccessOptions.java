package sys.storage.raft.tools.command;

import java.io.ByteArrayOutputStream;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import sys.storage.raft.client.Login;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.client.settings.UserText;
import sys.storage.raft.tls.StandbyClientTls;

/**
 * The arguments for reaching the API of an etcd or of this store. They have the names that etcdctl
 * uses.
 */
final class EtcdAccessOptions {
  private static final String PASSWORD_VARIABLE = "ETCDCTL_PASSWORD";

  /** The size of the largest file, which must fit into an admin request of 64 KiB. */
  private static final int MOST_FILE_BYTES = 48 << 10;

  @Option(
      names = "--endpoints",
      split = ",",
      paramLabel = "URL",
      description = "The client URLs of the etcd API. For a move, they must work from the members.")
  private List<String> endpoints = List.of();

  @Option(
      names = "--cacert",
      paramLabel = "FILE",
      description = "The CA of the servers' certificates, as a file or as PEM text.")
  private Optional<String> authority = Optional.empty();

  @Option(
      names = "--cert",
      paramLabel = "FILE",
      description = "A client certificate, as a file or as PEM text.")
  private Optional<String> certificate = Optional.empty();

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description = "The key of that certificate, or - for standard input.")
  private Optional<String> key = Optional.empty();

  @Option(
      names = "--user",
      paramLabel = "NAME[:PASSWORD]",
      description =
          "The user, who usually needs the role root. If no flag gives the password, it comes from "
              + PASSWORD_VARIABLE
              + " or a prompt.")
  private Optional<String> user = Optional.empty();

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description = "A file with the password, or - for standard input.")
  private Optional<String> passwordFile = Optional.empty();

  @Option(
      names = "--password",
      paramLabel = "PASSWORD",
      description = "The password, which other users of this machine can then see.")
  private Optional<String> password = Optional.empty();

  private boolean sharesStandardInput;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec = CommandSpec.create();

  /** Returns empty if none of the flags is given. */
  Optional<PrimaryAccess> ifGiven() {
    return isGiven() ? Optional.of(access()) : Optional.empty();
  }

  private boolean isGiven() {
    return !endpoints.isEmpty()
        || Stream.of(authority, certificate, key, user, passwordFile, password)
            .anyMatch(Optional::isPresent);
  }

  /** Completes the flags as etcdctl does: from its variables, and with its default endpoint. */
  PrimaryAccess accessAsEtcdctl(boolean sharesStandardInput) {
    this.sharesStandardInput = sharesStandardInput;
    if (endpoints.isEmpty()) {
      endpoints = List.of(variable("ENDPOINTS").orElse("127.0.0.1:2379").split(","));
    }
    authority = authority.or(() -> variable("CACERT"));
    certificate = certificate.or(() -> variable("CERT"));
    key = key.or(() -> variable("KEY"));
    user = user.or(() -> variable("USER"));
    return access();
  }

  private static Optional<String> variable(String name) {
    return Optional.ofNullable(System.getenv("ETCDCTL_" + name))
        .map(UserText::withoutLineEnds)
        .filter(it -> !it.isEmpty());
  }

  PrimaryAccess access() {
    try {
      if (endpoints.isEmpty()) {
        throw new IllegalArgumentException("name etcd's client URLs with --endpoints");
      }
      if (Stream.of(authority, certificate, key, passwordFile)
              .filter(Optional.of("-")::equals)
              .count()
          > 1) {
        throw new IllegalArgumentException(
            "only one file can come from standard input: pass the certificates as PEM text");
      }
      String scheme = authority.isPresent() || certificate.isPresent() ? "https://" : "http://";
      var access =
          new PrimaryAccess(
              "",
              endpoints.stream().map(it -> it.contains("://") ? it : scheme + it).toList(),
              login(),
              authority.map(this::certificates),
              certificate.map(this::certificates),
              key.map(this::read),
              Optional.empty(),
              Optional.empty());
      var _ = StandbyClientTls.context(access);
      return access.toEtcd();
    } catch (IllegalArgumentException | IOException e) {
      throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
    }
  }

  private Optional<Login> login() {
    List<String> parts = user.map(it -> List.of(it.split(":", 2))).orElse(List.of());
    List<String> given =
        Stream.of(
                parts.stream().skip(1).findFirst(),
                password,
                passwordFile.map(file ->
                    UserText.withoutLineEnds(
                        UserText.checked("--password-file " + file, read(file)))))
            .flatMap(Optional::stream)
            .toList();
    if (given.size() > 1) {
      throw new IllegalArgumentException("give the password only once");
    }
    if (parts.isEmpty() && given.isEmpty()) {
      return Optional.empty();
    }
    if (parts.isEmpty() || parts.getFirst().isEmpty()) {
      throw new IllegalArgumentException("name etcd's user with --user");
    }
    return Optional.of(
        new Login(parts.getFirst(), given.isEmpty() ? askForPassword() : given.getFirst()));
  }

  private static String askForPassword() {
    return Optional.ofNullable(System.getenv(PASSWORD_VARIABLE))
        .map(UserText::withoutLineEnds)
        .or(() ->
            Optional.ofNullable(System.console())
                .filter(Console::isTerminal)
                .map(it -> it.readPassword("Password: "))
                .map(String::new))
        .orElseThrow(() ->
            new IllegalArgumentException(
                "--user needs a password: pass --password-file, or set " + PASSWORD_VARIABLE));
  }

  /**
   * Reads certificates from a file, or takes them as text. The image has no tar, so {@code kubectl
   * cp} cannot bring files to a command in a pod.
   */
  private String certificates(String fileOrText) {
    return fileOrText.contains("-----BEGIN CERTIFICATE") ? fileOrText : read(fileOrText);
  }

  /** Leaves the other lines for the command. */
  private static String firstLine() {
    var line = new ByteArrayOutputStream();
    try {
      for (int next = System.in.read(); next >= 0 && next != '\n'; next = System.in.read()) {
        line.write(next);
      }
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot read standard input: " + e, e);
    }
    return UserText.decode(line.toByteArray());
  }

  private String read(String file) {
    if (file.contains("-----BEGIN")) {
      throw new IllegalArgumentException(
          "other users can see a key on the command line: name its file, or - for standard input");
    }
    if (file.equals("-") && sharesStandardInput) {
      return firstLine();
    }
    try (InputStream in = file.equals("-") ? System.in : Files.newInputStream(Path.of(file))) {
      byte[] bytes = in.readNBytes(MOST_FILE_BYTES + 1);
      if (bytes.length > MOST_FILE_BYTES) {
        throw new IllegalArgumentException(
            "%s is longer than %d bytes: keep only what etcd needs"
                .formatted(file, MOST_FILE_BYTES));
      }
      return UserText.decode(bytes);
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot read %s: %s".formatted(file, e), e);
    }
  }
}
