package sys.storage.raftcluster.operator.edits;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import sys.storage.harness.kubernetes.api.ResourceApi;
import sys.storage.harness.kubernetes.json.Json;

/**
 * What pods have seen of the members' Secret for TLS: a running one looks again after some passes,
 * each at another time.
 */
final class MountedFiles {

  private static final String SECRET = "demo-raft-tls";
  private static final int SLOWEST = 5;

  private final ResourceApi api;

  /** The mode that stands in the files of each pod, by UID. */
  private final Map<String, String> seen = new HashMap<>();

  private SortedMap<Integer, String> modes = Collections.emptySortedMap();
  private boolean plain;

  MountedFiles(ResourceApi api) {
    this.api = api;
  }

  /**
   * What each pod with a certificate speaks, by ordinal.
   *
   * @param running UIDs by ordinal
   */
  SortedMap<Integer, String> modes(SortedMap<Integer, String> running, int pass) {
    var now = new TreeMap<Integer, String>();
    plain = false;
    running.forEach((ordinal, uid) -> {
      if (!mounts(ordinal)) {
        plain = true;
        return;
      }
      if (!seen.containsKey(uid) || (pass + ordinal) % SLOWEST == 0) {
        mode().ifPresent(mode -> seen.put(uid, mode));
      }
      now.put(ordinal, seen.getOrDefault(uid, "required"));
    });
    modes = now;
    return now;
  }

  /** Whether a member takes TLS alone while another has no certificate. */
  boolean cutMembersOff() {
    return plain && modes.containsValue("required");
  }

  /** Whether pods run, and each of them takes TLS alone. */
  boolean areAllRequired() {
    return !plain && !modes.isEmpty() && modes.values().stream().allMatch("required"::equals);
  }

  boolean areAllPlain() {
    return plain && modes.isEmpty();
  }

  private boolean mounts(int ordinal) {
    return api.find(api.type("pods"), "default", "demo-" + ordinal).stream()
        .flatMap(pod -> Json.stream(Json.at(pod, "spec", "volumes")))
        .anyMatch(volume -> Json.text(volume, "secret", "secretName").equals(SECRET));
  }

  private Optional<String> mode() {
    Optional<ObjectNode> secret = api.find(api.type("secrets"), "default", SECRET);
    return secret.map(
        it -> new String(Base64.getDecoder().decode(Json.text(it, "data", "mode")), UTF_8));
  }
}
