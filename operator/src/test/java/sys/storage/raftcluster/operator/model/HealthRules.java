package sys.storage.raftcluster.operator.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.cel.bundle.Cel;
import dev.cel.bundle.CelFactory;
import dev.cel.common.CelException;
import dev.cel.common.types.SimpleType;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelRuntime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.luaj.vm2.Globals;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.lib.jse.JsePlatform;
import sys.storage.raftcluster.api.RaftClusterStatus;

/** Runs the rules in {@code manifests/gitops}, as Argo CD and Flux do. Thread-safe. */
public final class HealthRules {
  private static final Path FILES = Path.of(System.getProperty("project.root"), "manifests/gitops");

  private static final Globals LUA = JsePlatform.standardGlobals();

  private static final Cel CEL =
      CelFactory.plannerCelBuilder()
          .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
          .addVar("metadata", SimpleType.DYN)
          .addVar("spec", SimpleType.DYN)
          .addVar("status", SimpleType.DYN)
          .build();
  private static final HealthRules CLUSTER = new HealthRules("RaftCluster", 0);
  public static final HealthRules USER = new HealthRules("RaftUser", 2);

  /** The model has millions of states, but few that differ in what a rule can see. */
  private static final Map<Map<String, Object>, List<ToolVerdict>> KNOWN =
      new ConcurrentHashMap<>();

  private final LuaValue argoCd;
  private final CelRuntime.Program inProgress;
  private final CelRuntime.Program failed;
  private final CelRuntime.Program current;

  private HealthRules(String kind, int position) {
    argoCd =
        LUA.load(
            read("argocd-health.yaml")
                .at("/data/resource.customizations.health.storage.sys_" + kind)
                .asText());
    inProgress = expression(position + "/inProgress");
    failed = expression(position + "/failed");
    current = expression(position + "/current");
  }

  /**
   * Returns the verdicts of Argo CD and of Flux on a resource whose status is of its generation.
   */
  public List<ToolVerdict> of(Map<String, Object> resource) {
    return List.of(argoCd(argoCd, resource), flux(resource));
  }

  /** Returns the verdicts of Argo CD and of Flux. */
  static List<ToolVerdict> of(long generation, int replicas, RaftClusterStatus status) {
    long behind = generation - status.observedGeneration();
    Map<String, Object> resource =
        Map.of(
            "metadata", Map.of("generation", 1 + behind),
            "spec", Map.of("replicas", (long) replicas),
            "status",
                Map.of(
                    "observedGeneration",
                    1L,
                    "conditions",
                    status.conditions().stream()
                        .map(it -> Map.of("type", it.getType(), "status", it.getStatus()))
                        .toList()));
    // Flux compares the generations itself.
    return KNOWN.computeIfAbsent(
        resource,
        it ->
            List.of(
                argoCd(CLUSTER.argoCd, it),
                behind == 0 ? CLUSTER.flux(it) : ToolVerdict.IN_PROGRESS));
  }

  private static synchronized ToolVerdict argoCd(LuaValue rule, Map<String, Object> resource) {
    LUA.set("obj", toLua(resource));
    return switch (rule.call().get("status").tojstring()) {
      case "Healthy" -> ToolVerdict.CURRENT;
      case "Degraded" -> ToolVerdict.FAILED;
      case "Progressing" -> ToolVerdict.IN_PROGRESS;
      case String other -> throw new AssertionError("unexpected health: " + other);
    };
  }

  private static LuaValue toLua(Object value) {
    return switch (value) {
      case Map<?, ?> map -> {
        var table = new LuaTable();
        map.forEach((key, item) -> table.set(key.toString(), toLua(item)));
        yield table;
      }
      case List<?> list ->
          LuaValue.listOf(list.stream().map(HealthRules::toLua).toArray(LuaValue[]::new));
      case Long number -> LuaValue.valueOf(number.doubleValue());
      default -> LuaValue.valueOf(value.toString());
    };
  }

  private ToolVerdict flux(Map<String, Object> resource) {
    try {
      if ((Boolean) inProgress.eval(resource)) {
        return ToolVerdict.IN_PROGRESS;
      }
      if ((Boolean) failed.eval(resource)) {
        return ToolVerdict.FAILED;
      }
      return (Boolean) current.eval(resource) ? ToolVerdict.CURRENT : ToolVerdict.IN_PROGRESS;
    } catch (CelException e) {
      throw new AssertionError(e);
    }
  }

  private static CelRuntime.Program expression(String name) {
    try {
      return CEL.createProgram(
          CEL.compile(read("flux-health.yaml").at("/spec/healthCheckExprs/" + name).asText())
              .getAst());
    } catch (CelException e) {
      throw new AssertionError(e);
    }
  }

  private static JsonNode read(String file) {
    try {
      return new YAMLMapper().readTree(FILES.resolve(file).toFile());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
