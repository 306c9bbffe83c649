package sys.storage.raftcluster.operator.users;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import sys.storage.raftcluster.api.RaftUser;
import sys.storage.raftcluster.operator.pass.observe.ClientEndpoint;
import sys.storage.raftcluster.operator.tls.MemberKeyMaterial;
import sys.storage.raftcluster.operator.users.login.LoginEntries;
import sys.storage.raftcluster.operator.workload.ClaimOwner;
import sys.storage.raftcluster.operator.workload.Digest;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/** The Secret from which an application takes everything that it needs to connect. */
record UserSecret(RaftUser user) {

  private static final String GIVEN_PASSWORD = "storage.sys/given-password";

  private static final String LABEL = "storage.sys/user";

  String name() {
    return user.getMetadata().getName() + "-raft-user";
  }

  /** The label counts too, because a tool that restores a namespace drops the owner references. */
  boolean owns(Secret secret) {
    String name = user.getMetadata().getName();
    List<OwnerReference> owners = secret.getMetadata().getOwnerReferences();
    return owners.isEmpty()
        ? name.equals(secret.getMetadata().getLabels().get(LABEL))
        : owners.stream()
            .anyMatch(it -> it.getKind().equals(user.getKind()) && it.getName().equals(name));
  }

  static boolean hasGivenPassword(Secret own) {
    return own.getMetadata().getAnnotations().containsKey(GIVEN_PASSWORD);
  }

  Secret build(
      UserStore store,
      AdmittedUser admitted,
      Optional<Password> password,
      Optional<MemberKeyMaterial> certificate) {
    SortedMap<String, String> texts =
        new LoginEntries(
                ClientEndpoint.of(store.cluster(), store.seen()),
                admitted.name(),
                password.map(Password::text),
                store
                    .seen()
                    .workload()
                    .tls()
                    .access()
                    .identity()
                    .filter(_ -> ClientEndpoint.usesTls(store.seen())),
                certificate)
            .data();
    admitted.grant().ifPresent(it -> texts.put("prefix", SecretTexts.encode(it.prefix())));
    return new SecretBuilder()
        .withMetadata(metadata(store, texts.keySet(), password.filter(Password::given).isPresent()))
        .withType("Opaque")
        .withData(texts)
        .build();
  }

  private ObjectMeta metadata(UserStore store, Set<String> keys, boolean givenPassword) {
    var annotations = new TreeMap<>(user.getSpec().secretAnnotations());
    annotations.compute(GIVEN_PASSWORD, (_, _) -> givenPassword ? "true" : null);
    // A new RaftCluster makes the Secret differ, so that KeptPasswords records it again.
    annotations.put(ClaimOwner.MARK, store.cluster().getMetadata().getUid());
    // The digest makes the Secret differ when an entry or an annotation must go.
    annotations.put("storage.sys/entries", Digest.of(keys + " " + annotations.keySet()));
    return new ObjectMetaBuilder()
        .withName(name())
        .withNamespace(user.getMetadata().getNamespace())
        .addToLabels(LABEL, user.getMetadata().getName())
        .withAnnotations(annotations)
        .addNewOwnerReference()
        .withApiVersion(user.getApiVersion())
        .withKind(user.getKind())
        .withName(user.getMetadata().getName())
        .withUid(user.getMetadata().getUid())
        .withController(true)
        .endOwnerReference()
        .build();
  }
}
