package sys.storage.raftcluster.operator.users;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.client.admin.QuotaStatus;
import sys.storage.raft.client.admin.UsersApi;
import sys.storage.raftcluster.api.RaftUser;
import sys.storage.raftcluster.operator.pass.reason.UserReason;
import sys.storage.raftcluster.operator.pass.report.SpecState;
import sys.storage.raftcluster.operator.process.watch.ByName;
import sys.storage.raftcluster.operator.users.login.LoginEntries;
import sys.storage.raftcluster.operator.workload.Drift;

/**
 * Brings one user and its Secret up to date: it observes, lets {@link UserPlanner} decide, and
 * acts. The Secret is created last, so a pod that needs it starts only once the login works.
 */
final class UserPass {
  private final KubernetesClient client;
  private final AdmittedUser admitted;
  private final RaftUser user;
  private final UserStore store;
  private final UserSecret secret;

  /** Empty for a guest, whose Secret outlasts the cluster's namespace anyway. */
  private final Optional<KeptPasswords> kept;

  /** What the status is derived from. The Secret's name is empty if the user has none. */
  record Result(SpecState state, String secretName, List<QuotaStatus> quotas) {}

  UserPass(KubernetesClient client, AdmittedUser admitted, UserStore store) {
    this.client = client;
    this.admitted = admitted;
    this.user = admitted.user();
    this.store = store;
    this.secret = new UserSecret(user);
    this.kept =
        Optional.of(new KeptPasswords(client, store.cluster()))
            .filter(_ -> admitted.grant().isEmpty());
  }

  Result run(UserStores stores, DrawnPasswords passwords, Instant now) {
    ObservedUser seen = observe(stores);
    String drawn = inherited(seen).orElseGet(() -> passwords.take(user));
    UserPlanner.Plan plan = new UserPlanner(seen).plan(drawn, now);
    // A password that is in the Secret has been handed out, and must end with that Secret.
    boolean handedOut = plan.oldPassword().filter(it -> it.text().equals(drawn)).isPresent();
    return act(plan, handedOut ? () -> {} : () -> passwords.keep(user, drawn, now));
  }

  private Optional<String> inherited(ObservedUser seen) {
    var ignored = new ArrayList<Obstacle>(); // The write of the Secret meets them again.
    return seen.own()
        .orAddTo(ignored)
        .filter(Optional::isEmpty)
        .flatMap(_ ->
            Attempt.of(() -> kept.flatMap(it -> it.inherited(admitted.name()))).orAddTo(ignored))
        .flatMap(it -> it);
  }

  /** Only the user's Secrets come from the API server, because Secrets are not watched. */
  private ObservedUser observe(UserStores stores) {
    return new ObservedUser(
        user,
        store.cluster(),
        read(secret.name()),
        read(user.getSpec().passwordSecret().name()),
        Attempt.of(() -> stores.clientTrust(store)),
        stores.userAuthority(store.cluster()));
  }

  private Attempt<Optional<Secret>> read(String name) {
    var secrets = client.secrets().inNamespace(user.getMetadata().getNamespace());
    return Attempt.of(() -> ByName.get(secrets, name));
  }

  private Result act(UserPlanner.Plan plan, Runnable unwritten) {
    var obstacles = new ArrayList<>(plan.obstacles());
    Optional<UsersApi.Declared> declared = Attempt.of(() -> declare(plan)).orAddTo(obstacles);
    boolean written = false;
    if (plan.own().isPresent() || obstacles.isEmpty()) {
      Secret wanted =
          declared.isPresent()
              ? secret.build(store, admitted, plan.password(), plan.certificate())
              : secret.build(
                  store,
                  admitted,
                  plan.oldPassword(),
                  plan.interimCertificate().filter(_ -> !isNameTaken(obstacles.getLast())));
      written =
          Attempt.of(() ->
                  write(
                      wanted,
                      plan.own(),
                      declared.isPresent() ? plan.password() : plan.oldPassword()))
              .orAddTo(obstacles)
              .isPresent();
    }
    if (!written || declared.isEmpty()) {
      unwritten.run();
    }
    admitted.outsideGrant().ifPresent(obstacles::add);
    declared
        .flatMap(UsersApi.Declared::refusedQuota)
        .ifPresent(why -> obstacles.add(new Obstacle(UserReason.QUOTA_REFUSED, why)));
    return new Result(
        obstacles.isEmpty() ? ready(declared.orElseThrow()) : obstacles.getFirst().state(),
        written || plan.own().isPresent() ? secret.name() : "",
        declared.map(UsersApi.Declared::quotas).orElse(List.of()));
  }

  private UsersApi.Declared declare(UserPlanner.Plan plan) throws Obstacle {
    if (!UserPlanner.usesPassword(user)) {
      return store.declare(admitted, Optional.of(""));
    }
    UsersApi.Declared declared = store.declare(admitted, plan.password().map(Password::text));
    // Without any password, a certificate would log in. This one is not stored anywhere else.
    return declared.hasPassword()
        ? declared
        : store.declare(admitted, Optional.of(LoginEntries.drawPassword()));
  }

  /** After other refusals an earlier spec stays in effect, and its certificate with it. */
  private boolean isNameTaken(Obstacle ofStore) {
    try {
      return ofStore.state().reason() == UserReason.USER_REFUSED
          && !store.ownUsers().containsKey(admitted.name());
    } catch (Obstacle _) {
      return false; // The next pass asks again.
    }
  }

  private Secret write(Secret wanted, Optional<Secret> found, Optional<Password> password) {
    if (found.isEmpty() || Drift.between(wanted, found.get()).isPresent()) {
      password
          .filter(it -> !it.given())
          .ifPresent(it -> kept.ifPresent(all -> all.keep(admitted.name(), it.text())));
    }
    OwnedObjects.keep(client, wanted, found);
    return wanted;
  }

  private SpecState ready(UsersApi.Declared declared) {
    return declared.authEnabled()
        ? new SpecState.InEffect(
            UserReason.LOGIN_WORKS,
            "the user can log in with the Secret "
                + secret.name()
                + admitted
                    .grant()
                    .map(it -> ". This namespace may use " + it.describe())
                    .orElse(""))
        : new SpecState.InEffect(
            UserReason.NOT_ENFORCED,
            "authentication is off, so nothing is enforced except quotas, and any client can use any key: set spec.access: closed in the RaftCluster, or spec.auth if it requires client certificates");
  }
}
