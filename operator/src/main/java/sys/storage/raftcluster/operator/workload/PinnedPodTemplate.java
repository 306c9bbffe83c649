package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import sys.storage.raftcluster.api.RaftCluster;

/**
 * The pod template that members currently use. A new operator release may build a different
 * template from the same resource. Writing that template would restart every member of every
 * cluster without a user's request, and the members would restart again when the user sets the new
 * release's image. The template therefore stays unchanged until the user causes a rolling update,
 * which then also applies the new operator's changes to the template. It also stays if the user
 * changes only what {@link PodMetadata} can give to running pods.
 *
 * @param template the template from which new pods are created
 * @param wish the digest of the template that this operator would build
 * @param restartWish the part of that wish which needs a restart, as a digest
 * @param former the template as text, if it differs from the one that this operator would build
 */
record PinnedPodTemplate(
    PodTemplateSpec template, String wish, String restartWish, Optional<String> former) {

  /**
   * Annotation with the digest of the template that the operator would have built when it last
   * wrote the StatefulSet. The template actually in use may be an older one.
   */
  static final String WISH = "storage.sys/pod-template-wish";

  /**
   * Annotation with the template in use, if it is not the newest one. The copy is needed because
   * others may modify the StatefulSet's actual template.
   */
  static final String TEMPLATE = "storage.sys/pod-template";

  private static final String RESTART_WISH = "storage.sys/pod-restart-wish";

  private static final KubernetesSerialization JSON = new KubernetesSerialization();

  static PinnedPodTemplate of(
      RaftCluster cluster, Names names, Optional<StatefulSet> existing, boolean tls) {
    PodTemplateSpec newest = PodTemplates.build(cluster, names, tls);
    String wish = Digest.of(newest);
    String restartWish = PodMetadata.restartDigest(cluster.getSpec(), newest);
    return existing
        .filter(set -> isWanted(cluster, set, wish) || sparesRestart(cluster, set, restartWish))
        .filter(set -> TlsMount.isIn(set.getSpec().getTemplate().getSpec(), names) == tls)
        .flatMap(set -> former(set, newest, wish))
        .map(text ->
            new PinnedPodTemplate(
                JSON.unmarshal(text, PodTemplateSpec.class), wish, restartWish, Optional.of(text)))
        // An earlier operator may have seen this generation, and ignored its spec.auth.
        .filter(former ->
            PodTemplates.requiresAuth(former.template()) == PodTemplates.requiresAuth(newest))
        // Discard a template that was restored from a backup of another namespace.
        .filter(former ->
            PeerNamespaceCheck.elsewhere(
                    former.template().getSpec(), cluster.getMetadata().getNamespace())
                .isEmpty())
        .orElseGet(() -> new PinnedPodTemplate(newest, wish, restartWish, Optional.empty()));
  }

  /**
   * Whether the user has requested no other template since the StatefulSet was written. This is the
   * case if the template that this operator would build matches {@link #WISH}, or if the resource's
   * generation is unchanged.
   */
  private static boolean isWanted(RaftCluster cluster, StatefulSet set, String wish) {
    Map<String, String> annotations = set.getMetadata().getAnnotations();
    return wish.equals(annotations.get(WISH))
        || String.valueOf(cluster.getMetadata().getGeneration())
            .equals(annotations.get(DesiredObjects.GENERATION));
  }

  /**
   * Whether there are pods, and the user's change needs no restart of them. If there are none, an
   * admission policy may be refusing them for the very label that the user now adds.
   */
  private static boolean sparesRestart(RaftCluster cluster, StatefulSet set, String restartWish) {
    return Optional.ofNullable(set.getStatus()).map(StatefulSetStatus::getReplicas).orElse(0) > 0
        && restartWish.equals(set.getMetadata().getAnnotations().get(RESTART_WISH))
        && !PodMetadata.commandsRestart(cluster.getSpec(), set);
  }

  /** The metadata of the template in use; empty if that is the newest template. */
  static Optional<ObjectMeta> pinnedMetadata(StatefulSet set) {
    return copy(set).map(text -> JSON.unmarshal(text, PodTemplateSpec.class).getMetadata());
  }

  /** Ignores a copy that another client has overwritten with other text. */
  private static Optional<String> copy(StatefulSet set) {
    return Optional.ofNullable(set.getMetadata().getAnnotations().get(TEMPLATE))
        .filter(text -> text.startsWith("{") && text.endsWith("}"));
  }

  private static Optional<String> former(StatefulSet set, PodTemplateSpec newest, String wish) {
    Map<String, String> annotations = set.getMetadata().getAnnotations();
    return copy(set)
        .or(() ->
            wish.equals(annotations.get(WISH)) ? Optional.empty() : applied(set, tree(newest)));
  }

  /**
   * Returns the template that another operator release has applied. Returns empty if others have
   * modified those fields since, because the original can then no longer be reconstructed.
   */
  private static Optional<String> applied(StatefulSet set, Map<?, ?> newest) {
    return OwnedFields.appliedBy(Ownership.FIELD_MANAGER, set.getMetadata())
        .map(fields -> fields.at("spec", "template"))
        .filter(fields ->
            OwnedFields.ofOthers(Ownership.FIELD_MANAGER, set.getMetadata()).stream()
                .noneMatch(other -> fields.lacks(other.at("spec", "template"), newest)))
        .map(fields -> fields.of(tree(set.getSpec().getTemplate())))
        .filter(own -> !own.isEmpty() && !own.equals(newest))
        .map(JSON::asJson);
  }

  /** Returns the StatefulSet's template as text, if possible without what others have added. */
  static String inUse(StatefulSet set, PodTemplateSpec newest) {
    return applied(set, tree(newest)).orElseGet(() -> JSON.asJson(set.getSpec().getTemplate()));
  }

  private static Map<?, ?> tree(PodTemplateSpec template) {
    return JSON.convertValue(template, Map.class);
  }

  /** Returns the StatefulSet annotations that describe its template. */
  Map<String, String> annotations() {
    var annotations = new TreeMap<String, String>();
    annotations.put(WISH, wish);
    annotations.put(RESTART_WISH, restartWish);
    former.ifPresent(text -> annotations.put(TEMPLATE, text));
    return annotations;
  }
}
