package sys.storage.harness.lab.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Lists the names on which users' programs, manifests, scripts and dashboards can depend. */
final class PublicSurface {

  private static final Pattern VARIABLE = Pattern.compile("\\$\\{env:(\\w+)");

  /**
   * The types that applications are meant to use. An entry that ends in a dot is a whole package.
   * The other types are public only because another package of this project needs them.
   */
  private static final Set<String> SUPPORTED_TYPES =
      Set.of(
          "client.Consistency",
          "client.Login",
          "client.Problem",
          "client.kv.AsyncKvClient",
          "client.kv.BatchOperation",
          "client.kv.Condition",
          "client.kv.KvClient",
          "client.kv.KvClientOptions",
          "client.kv.KvReply",
          "client.kv.Outcome",
          "client.kv.ReadPreference",
          "client.tls.Authorities",
          "linearizability.Checker",
          "linearizability.CheckerOptions",
          "linearizability.command.Story",
          "linearizability.history.",
          "linearizability.model.",
          "linearizability.search.Limits",
          "linearizability.search.Reduction",
          "linearizability.verdict.");

  /**
   * The supported types that applications only receive. If their constructors were promised, each
   * new field would leave one more constructor behind.
   */
  private static final Set<String> RESPONSE_TYPES =
      Set.of(
          "client.Problem", "client.kv.KvReply", "client.kv.Outcome", "linearizability.verdict.");

  private static final Set<String> SUPPORTED_PROGRAMS = Set.of("raft-node", "raft-operator");

  /** A section of the Makefile whose targets serve only the development of this project. */
  private static final Pattern DEEP_TESTS = Pattern.compile("(?ms)^##@ Test deeply.*?(?=^##@|\\z)");

  private static final Pattern TARGET = Pattern.compile("(?m)^([a-z0-9-]+):.*## ");

  private PublicSurface() {}

  /** Whether a release promises to keep a line of {@link #javaSignatures}. */
  static boolean isSupportedSignature(String signature) {
    String outermostType = signature.replaceFirst("[$ ].*", "");
    return includes(SUPPORTED_TYPES, outermostType)
        && !(signature.contains(" new(") && includes(RESPONSE_TYPES, outermostType));
  }

  private static boolean includes(Set<String> types, String type) {
    return types.contains(type) || types.contains(type.substring(0, type.lastIndexOf('.') + 1));
  }

  /** Whether a release promises to keep a line of {@link #flags}. */
  static boolean isSupportedFlag(String line) {
    return SUPPORTED_PROGRAMS.contains(line.replaceFirst(" .*", ""));
  }

  /** The public types of the client and the checker, with their supertypes and members. */
  static Stream<String> javaSignatures() {
    return new ClassFileImporter()
            .withImportOption(new DoNotIncludeTests())
            .importPackages("sys.storage.raft.client", "sys.storage.harness.linearizability")
            .stream()
            .<Class<?>>map(JavaClass::reflect)
            .filter(PublicSurface::isPublic)
            .flatMap(type -> members(type).map(member -> type.getName() + " " + member))
            .map(line ->
                line.replaceAll("java\\.(lang|util)\\.|sys\\.storage\\.(raft|harness)\\.", ""));
  }

  private static boolean isPublic(Class<?> type) {
    Class<?> outer = type.getEnclosingClass();
    return Modifier.isPublic(type.getModifiers()) && (outer == null || isPublic(outer));
  }

  private static Stream<String> members(Class<?> type) {
    var members = new ArrayList<>(List.of(type.isInterface() ? "interface" : "class"));
    Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
        .filter(it -> it != Object.class && isPublic(it))
        .forEach(it -> members.add("is " + it.getName()));
    Stream.of(type.getConstructors()).forEach(it -> members.add("new" + parameters(it)));
    for (Field field : type.getFields()) {
      members.add(field.getName() + " " + field.getGenericType().getTypeName());
    }
    for (Method method : type.getMethods()) {
      if (method.getDeclaringClass().getName().startsWith("sys.")
          && !method.isSynthetic()
          && !Set.of("equals", "hashCode", "toString").contains(method.getName())) {
        members.add(
            (Modifier.isStatic(method.getModifiers()) ? "static " : "")
                + method.getName()
                + parameters(method)
                + " "
                + method.getGenericReturnType().getTypeName());
      }
    }
    return members.stream();
  }

  private static String parameters(Executable code) {
    return Stream.of(code.getGenericParameterTypes())
        .map(it -> it.getTypeName())
        .collect(Collectors.joining(", ", "(", ")"));
  }

  /** The subcommands, flags and environment variables of a program. */
  static Stream<String> flags(CommandLine program) {
    CommandSpec command = program.getCommandSpec();
    var names = new ArrayList<>(List.of(command.qualifiedName()));
    for (var option : command.options()) {
      Stream.concat(
              Stream.of(option.names()),
              found(VARIABLE, String.valueOf(option.defaultValueString())))
          .forEach(name -> names.add(command.qualifiedName() + " " + name));
    }
    return Stream.concat(
        names.stream(), program.getSubcommands().values().stream().flatMap(PublicSurface::flags));
  }

  /** The fields of a CRD, with their types and the values of their enums. */
  static Stream<String> resourceFields(Path definition) throws IOException {
    JsonNode spec =
        new KubernetesSerialization()
            .unmarshal(Files.readString(definition), JsonNode.class)
            .path("spec");
    return spec.path("versions")
        .valueStream()
        .flatMap(version ->
            fields(
                spec.at("/names/kind").asText() + "/" + version.path("name").asText(),
                version.at("/schema/openAPIV3Schema")));
  }

  static Stream<String> chartValues(Path root) throws IOException {
    return Stream.concat(
        fields("values", valuesSchema(root.resolve("charts/raftcluster-operator"))),
        fields("cluster-values", valuesSchema(root.resolve("charts/raftcluster"))));
  }

  private static JsonNode valuesSchema(Path chart) throws IOException {
    return new ObjectMapper().readTree(chart.resolve("values.schema.json").toFile());
  }

  private static Stream<String> fields(String path, JsonNode schema) {
    var lines = new ArrayList<>(List.of((path + " " + schema.path("type").asText()).strip()));
    schema.path("enum").forEach(value -> lines.add(path + " = " + value));
    schema
        .path("properties")
        .properties()
        .forEach(it -> fields(path + "." + it.getKey(), it.getValue()).forEach(lines::add));
    return Stream.concat(
        lines.stream(),
        schema.has("items") ? fields(path + "[]", schema.path("items")) : Stream.empty());
  }

  /** The metrics with their labels and second names. MetricsPageTest keeps the page true. */
  static Stream<String> metrics(Path root) throws IOException {
    return Files.readAllLines(root.resolve("docs/reference/metrics.md")).stream()
        .filter(line -> line.startsWith("| `"))
        .map(row -> found(Pattern.compile("`(\\w+)`"), row).toList())
        .flatMap(names ->
            Stream.concat(
                Stream.of(names.getFirst()),
                names.stream().skip(1).map(it -> names.getFirst() + " " + it)));
  }

  static Stream<String> makeTargets(String makefile) {
    return found(TARGET, makefile);
  }

  /** The targets that a release promises to keep. */
  static List<String> supportedMakeTargets(String makefile) {
    return makeTargets(DEEP_TESTS.matcher(makefile).replaceAll("")).toList();
  }

  private static Stream<String> found(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1));
  }
}
