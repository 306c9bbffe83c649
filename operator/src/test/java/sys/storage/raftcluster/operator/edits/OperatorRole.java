package sys.storage.raftcluster.operator.edits;

import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Refuses the requests that the ClusterRole in the manifests does not allow. The client library
 * makes requests of its own, such as a read before a patch, which the operator's code does not
 * show.
 */
final class OperatorRole {
  private static final Pattern PATH =
      Pattern.compile(
          "/(api|apis/(?<group>[^/]+))/[^/]+(/namespaces/[^/]+)?"
              + "/(?<resource>[^/]+)(/(?<name>[^/]+)(?<part>/[^/]+)?)?");
  private static final List<PolicyRule> RULES = read();

  private OperatorRole() {}

  /** Returns why the request is forbidden, if it is. */
  static Optional<String> refusal(String method, String path) {
    Matcher parts = PATH.matcher(path);
    if (!parts.matches()) {
      return Optional.empty();
    }
    String group = Objects.requireNonNullElse(parts.group("group"), "");
    String resource = parts.group("resource") + Objects.requireNonNullElse(parts.group("part"), "");
    boolean named = parts.group("name") != null;
    String verb =
        switch (method) {
          case "GET" -> named ? "get" : "list";
          case "POST" -> "create";
          case "PATCH" -> "patch";
          case "DELETE" -> named ? "delete" : "deletecollection";
          default -> "update";
        };
    boolean allowed =
        RULES.stream()
            .filter(rule -> rule.getApiGroups().contains(group))
            .filter(rule -> rule.getResources().contains(resource))
            .anyMatch(rule -> rule.getVerbs().contains(verb));
    return allowed
        ? Optional.empty()
        : Optional.of("the operator's role may not %s %s".formatted(verb, resource));
  }

  private static List<PolicyRule> read() {
    Path file = Path.of(System.getProperty("project.root"), "manifests/rbac/operator.yaml");
    try (var yaml = Files.newInputStream(file)) {
      List<?> objects = new KubernetesSerialization().unmarshal(yaml);
      return objects.stream()
          .filter(ClusterRole.class::isInstance)
          .flatMap(role -> ((ClusterRole) role).getRules().stream())
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
