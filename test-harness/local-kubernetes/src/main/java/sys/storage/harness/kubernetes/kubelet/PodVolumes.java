package sys.storage.harness.kubernetes.kubelet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.harness.kubernetes.api.ResourceApi;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.harness.kubernetes.json.Meta;
import sys.storage.harness.kubernetes.kubelet.PodEnvironment.ConfigurationMissing;
import sys.storage.harness.kubernetes.machine.FileTree;

/**
 * The directories of a pod's volumes: claims, emptyDir, hostPath, and files made of ConfigMaps and
 * Secrets.
 */
final class PodVolumes {
  private static final Logger LOG = LoggerFactory.getLogger(PodVolumes.class);

  private final ResourceApi api;
  private final JsonNode pod;
  private final Path podDirectory;

  PodVolumes(ResourceApi api, JsonNode pod, Path podDirectory) {
    this.api = api;
    this.pod = pod;
    this.podDirectory = podDirectory;
  }

  /** What stands in the way of scheduling: a claim that is missing or not bound yet. */
  Optional<String> unboundClaim() {
    for (JsonNode volume : Json.at(pod, "spec", "volumes")) {
      String claim = Json.text(volume, "persistentVolumeClaim", "claimName");
      if (claim.isEmpty()) {
        continue;
      }
      Optional<ObjectNode> found =
          api.find(api.type("persistentvolumeclaims"), Meta.namespace(pod), claim);
      if (found.isEmpty()) {
        return Optional.of("persistentvolumeclaim \"" + claim + "\" not found");
      }
      if (!Json.text(found.get(), "status", "phase").equals("Bound")) {
        return Optional.of("pod has unbound immediate PersistentVolumeClaims");
      }
    }
    return Optional.empty();
  }

  /** Makes all directories and files. */
  Map<String, Path> prepare() throws IOException, ConfigurationMissing {
    Map<String, Path> directories = new LinkedHashMap<>();
    for (JsonNode volume : Json.at(pod, "spec", "volumes")) {
      directories.put(Json.text(volume, "name"), prepare(volume));
    }
    return directories;
  }

  /** Brings the files of a ConfigMap or Secret up to date that has changed since. */
  void refresh(String plural, String name) throws IOException {
    String kind = plural.equals("secrets") ? "secret" : "configMap";
    for (JsonNode volume : Json.at(pod, "spec", "volumes")) {
      if (name.equals(Json.text(volume, kind, kind.equals("secret") ? "secretName" : "name"))) {
        try {
          var _ = prepare(volume);
        } catch (ConfigurationMissing e) {
          LOG.debug("{} keeps the files that it has: {}", Meta.name(pod), e.text());
        }
      }
    }
  }

  private Path prepare(JsonNode volume) throws IOException, ConfigurationMissing {
    if (volume.has("persistentVolumeClaim")) {
      return claimed(Json.text(volume, "persistentVolumeClaim", "claimName"));
    }
    if (volume.has("hostPath")) {
      return Path.of(Json.text(volume, "hostPath", "path"));
    }
    Path own = podDirectory.resolve("volumes").resolve(Json.text(volume, "name"));
    Files.createDirectories(own);
    if (volume.has("configMap")) {
      write(own, volume.path("configMap"), "configmaps", Json.text(volume, "configMap", "name"));
    } else if (volume.has("secret")) {
      write(own, volume.path("secret"), "secrets", Json.text(volume, "secret", "secretName"));
    }
    return own;
  }

  private Path claimed(String claimName) throws ConfigurationMissing {
    return api.find(api.type("persistentvolumeclaims"), Meta.namespace(pod), claimName)
        .flatMap(
            c -> api.find(api.type("persistentvolumes"), "", Json.text(c, "spec", "volumeName")))
        .map(v -> Path.of(Json.text(v, "spec", "hostPath", "path")))
        .orElseThrow(() ->
            new ConfigurationMissing("persistentvolumeclaim \"" + claimName + "\" is not bound"));
  }

  private void write(Path directory, JsonNode source, String plural, String name)
      throws IOException, ConfigurationMissing {
    Optional<ObjectNode> object = api.find(api.type(plural), Meta.namespace(pod), name);
    if (object.isEmpty() && !source.path("optional").asBoolean()) {
      throw new ConfigurationMissing(
          plural.substring(0, plural.length() - 1) + " \"" + name + "\" not found");
    }
    boolean secret = plural.equals("secrets");
    JsonNode data = object.map(it -> it.path("data")).orElseGet(Json::object);
    Set<Path> wanted = new HashSet<>();
    for (Map.Entry<String, String> file : Meta.strings(data).entrySet()) {
      byte[] bytes =
          secret
              ? Base64.getDecoder().decode(file.getValue())
              : file.getValue().getBytes(StandardCharsets.UTF_8);
      Optional<String> path = pathOf(source.path("items"), file.getKey());
      if (path.isPresent()) {
        wanted.add(directory.resolve(path.get()));
        replace(directory.resolve(path.get()), bytes);
      }
    }
    try (Stream<Path> present = Files.list(directory)) {
      for (Path file : present.filter(it -> !wanted.contains(it)).toList()) {
        FileTree.delete(file);
      }
    }
  }

  /** A container reads the old bytes or the new ones. */
  private void replace(Path file, byte[] bytes) throws IOException {
    Path whole = Files.write(podDirectory.resolve("new-file"), bytes);
    Files.move(whole, file, StandardCopyOption.ATOMIC_MOVE);
  }

  private static Optional<String> pathOf(JsonNode items, String key) {
    return items.isEmpty()
        ? Optional.of(key)
        : Json.stream(items)
            .filter(i -> Json.text(i, "key").equals(key))
            .map(i -> Json.text(i, "path"))
            .findFirst();
  }
}
