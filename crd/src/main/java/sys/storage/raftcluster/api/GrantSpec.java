package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Map;

/** Lets other namespaces have RaftUsers of a cluster, and says which keys those may use. */
@ValidationRule(
    value = "has(self.namespaces) != has(self.namespaceLabels)",
    message = "a grant needs either namespaces or namespaceLabels")
public record GrantSpec(
    @JsonPropertyDescription("Names of the namespaces")
        @Size(min = 1, max = 1000)
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<String> namespaces,
    @JsonPropertyDescription(
            "Labels that a namespace must all have. Whoever may label a namespace can get this grant")
        @ValidationRule(
            value = "size(self) > 0",
            message = "namespaceLabels needs at least one label")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        Map<String, String> namespaceLabels,
    @JsonPropertyDescription(
            "The beginning of the keys that a namespace may read and write. It ends with a slash, and may contain {namespace} once")
        @Default(GrantSpec.DEFAULT_PREFIX)
        @Size(max = 256)
        @ValidationRule(
            value = "self.matches('^[^{}]*([{]namespace[}])?[^{}]*/$')",
            message = "the prefix must end with a slash, and may contain {namespace} once")
        String prefix,
    @JsonPropertyDescription("Further prefixes that it may read. Each ends with a slash")
        @Size(max = 15)
        @ValidationRule(
            value = "self.all(p, p.endsWith('/'))",
            message = "each prefix must end with a slash")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<String> readPrefixes,
    @JsonPropertyDescription("Limits what the prefix holds, for all users together")
        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = QuotaSpec.class)
        QuotaSpec quota) {

  /** Stands for the namespace's name in a prefix. */
  public static final String NAMESPACE = "{namespace}";

  private static final String DEFAULT_PREFIX = "teams/" + NAMESPACE + "/";

  public GrantSpec {
    namespaces = namespaces == null ? List.of() : List.copyOf(namespaces);
    namespaceLabels = namespaceLabels == null ? Map.of() : Map.copyOf(namespaceLabels);
    prefix = prefix == null ? DEFAULT_PREFIX : prefix;
    readPrefixes = readPrefixes == null ? List.of() : List.copyOf(readPrefixes);
    quota = quota == null ? new QuotaSpec() : quota;
  }
}
