package sys.storage.harness.simulation.runs.state;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import sys.storage.harness.simulation.invariant.Violation;
import sys.storage.harness.simulation.world.choice.Choices;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.Command;
import sys.storage.raft.engine.state.command.CommandCodec;
import sys.storage.raft.engine.state.command.CommandWithCaller;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdCommand.Kind;
import sys.storage.raft.engine.state.command.Formerly;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.command.Outcome;
import sys.storage.raft.engine.state.command.OutcomeCodec;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;
import sys.storage.raft.etcd.api.AuthEnableRequest;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserGrantRoleRequest;
import sys.storage.raft.etcd.api.DeclareUserRequest;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.etcd.api.LimitedGrantRequest;
import sys.storage.raft.etcd.api.Permission;
import sys.storage.raft.etcd.api.RemoveUserRequest;

/**
 * Users leak leases and sessions, while one member restarts from snapshots. The run begins below
 * the feature level of holders. The invariants:
 *
 * <ul>
 *   <li>HoldersAreCounted: every member knows who holds each lease, and older leases have no
 *       holder.
 *   <li>NoHolderTakesAll: a holder that has well over nine tenths of a limit gets no more.
 *   <li>OthersKeepRoom: nobody is refused while a tenth is free, nobody who holds nothing while
 *       more than root's part is free, and root only when nothing is free or it holds some already.
 * </ul>
 */
final class HolderRun {
  private static final int STEPS = 250;
  private static final int LIMIT = 40;
  private static final int ROOTS_PART = 1;
  private static final long GUARANTEED_MILLIS = 120_000;
  private static final HistoryLimits HISTORY = new HistoryLimits(3, 20_000);
  private static final List<String> ADDRESSES = List.of("10.0.0.1", "10.0.0.2");
  private static final List<String> USERS = List.of("leak", "other", Accounts.ROOT);

  private final long seed;
  private final Draws draws;
  private final List<Replica> replicas = List.of(new Replica(HISTORY), new Replica(HISTORY));
  private final SortedMap<Long, Holder> leases = new TreeMap<>();
  private final List<Opened> sessions = new ArrayList<>();
  private boolean logins;
  private long clockMillis;

  private record Opened(Holder holder, long millis) {}

  HolderRun(long seed) {
    this.seed = seed;
    this.draws = Choices.of(seed).of("holders");
  }

  /**
   * @throws Violation if an invariant is violated
   */
  void run() {
    try {
      raiseTo(Formerly.NO_TENANTS.endedAt());
      for (int older = draws.below(2) * draws.below(LIMIT / 2); older > 0; older--) {
        leases.put(nextIndex(), Holder.NOBODY);
        asCluster(Kind.LEASE_GRANT, grantOf(nextIndex()));
      }
      raiseTo(FeatureLevel.HIGHEST);
      logins = draws.below(3) > 0;
      if (logins) {
        enableLogins();
      }
      int others = 3 + draws.below(2) * 100;
      for (int i = 0; i < STEPS; i++) {
        boolean leaks = draws.below(others) > 0 && i < STEPS * 3 / 4;
        step(
            leaks ? USERS.getFirst() : draws.pick(USERS),
            leaks && !logins ? ADDRESSES.getFirst() : draws.pick(ADDRESSES));
        replicas.forEach(this::checkCounts);
      }
    } finally {
      replicas.forEach(Replica::close);
    }
  }

  private void enableLogins() {
    asCluster(Kind.USER_ADD, AuthUserAddRequest.newBuilder().setName(Accounts.ROOT).build());
    asCluster(
        Kind.USER_GRANT_ROLE,
        AuthUserGrantRoleRequest.newBuilder()
            .setUser(Accounts.ROOT)
            .setRole(Accounts.ROOT)
            .build());
    asCluster(Kind.AUTH_ENABLE, AuthEnableRequest.getDefaultInstance());
    declare("leak");
    declare("other");
  }

  private void declare(String user) {
    var all =
        Permission.newBuilder()
            .setPermType(Permission.Type.READWRITE)
            .setKey(ByteString.copyFromUtf8("k"));
    asCluster(
        Kind.DECLARE_USER,
        DeclareUserRequest.newBuilder()
            .setName(user)
            .setOwner("owner")
            .addPermissions(all)
            .build());
  }

  private void step(String user, String address) {
    Holder holder =
        !logins
            ? Holder.ofAddress(address)
            : user.equals(Accounts.ROOT) ? new Holder(user, address, true) : Holder.ofUser(user);
    Caller caller = replicas.getFirst().state().rights().accounts().caller(user);
    int choice = draws.below(200);
    if (choice < 8) {
      replicas.getLast().receive(draws.pick(replicas).backup());
    } else if (choice < 16 && !leases.isEmpty()) {
      long id = draws.pick(List.copyOf(leases.keySet()));
      leases.remove(id);
      asCluster(Kind.LEASE_REVOKE, LeaseRevokeRequest.newBuilder().setID(id).build());
    } else if (choice == 16 && logins) {
      leases.values().removeIf(Holder.ofUser("leak")::equals);
      asCluster(
          Kind.REMOVE_USER,
          RemoveUserRequest.newBuilder().setName("leak").setOwner("owner").build());
      declare("leak");
    } else if (choice < 21) {
      clockMillis += 1_000L * draws.below(70);
    } else if (choice < 115) {
      grant(caller, address, holder);
    } else {
      openSession(caller, address, holder);
    }
  }

  private static LeaseGrantRequest grantOf(long id) {
    return LeaseGrantRequest.newBuilder().setID(id).setTTL(60).build();
  }

  private void grant(Caller caller, String address, Holder holder) {
    long id = nextIndex();
    var request =
        LimitedGrantRequest.newBuilder()
            .setGrant(grantOf(id))
            .setAddress(address)
            .setMostLeases(LIMIT);
    byte[] command = EtcdCommand.encode(Kind.LIMITED_GRANT, request.build());
    boolean granted =
        EtcdCommand.isDone(execute(Entry.Kind.COMMAND, CommandWithCaller.encode(caller, command)));
    judge("a lease", holder, leases.values(), granted);
    if (granted) {
      leases.put(id, holder);
    }
  }

  private void openSession(Caller caller, String address, Holder holder) {
    var write =
        new Command(
            Optional.of(new Command.ClientSequence(new UUID(1, nextIndex()), 1)),
            List.of(),
            List.of(new Operation.Put(Key.of("k"), Value.of(new byte[0]))));
    byte[] command =
        CommandWithCaller.from(
            new CommandWithCaller.Origin(address, LIMIT),
            CommandWithCaller.encode(caller, CommandCodec.encode(write)));
    boolean opened =
        OutcomeCodec.decode(execute(Entry.Kind.COMMAND, command)) instanceof Outcome.Done;
    sessions.removeIf(it -> it.millis() + GUARANTEED_MILLIS < clockMillis);
    judge("a session", holder, sessions.stream().map(Opened::holder).toList(), opened);
    if (opened) {
      sessions.add(new Opened(holder, clockMillis));
    }
  }

  /** States the promises of the manual, and not the formula that keeps them. */
  private void judge(String thing, Holder holder, Collection<Holder> all, boolean given) {
    int held = Collections.frequency(all, holder);
    int free = LIMIT - all.size() - (holder.root() ? 0 : ROOTS_PART);
    String text = "%s with %d of %d".formatted(holder.text(), held, all.size());
    require(
        !given || (free > 0 && held < LIMIT * 0.92), "NoHolderTakesAll", text + " got " + thing);
    require(
        given || (free < LIMIT / 10 && (held > 0 || free <= 0)),
        "OthersKeepRoom",
        text + " was refused " + thing);
  }

  private void checkCounts(Replica replica) {
    Map<Holder, Long> expected =
        leases.values().stream().collect(Collectors.groupingBy(it -> it, Collectors.counting()));
    Map<Holder, Long> counted = replica.state().leaseHolders().byHolder();
    require(
        counted.equals(expected),
        "HoldersAreCounted",
        "a member has " + counted + " instead of " + expected);
  }

  private void raiseTo(int level) {
    execute(Entry.Kind.FEATURE_LEVEL, new ReplicatedSettings(level, HISTORY).encode());
  }

  private void asCluster(Kind kind, MessageLite request) {
    execute(
        Entry.Kind.COMMAND,
        CommandWithCaller.encode(Caller.CLUSTER, EtcdCommand.encode(kind, request)));
  }

  private long nextIndex() {
    return replicas.getFirst().state().appliedIndex() + 1;
  }

  private byte[] execute(Entry.Kind kind, byte[] payload) {
    Entry entry = Entry.create(nextIndex(), 1, clockMillis, kind, payload);
    byte[] reply = replicas.getFirst().execute(entry);
    require(
        Arrays.equals(reply, replicas.getLast().execute(entry))
            && replicas.getFirst().state().hash().equals(replicas.getLast().state().hash()),
        "StatesAgree",
        "the members differ");
    return reply;
  }

  private void require(boolean holds, String invariant, String text) {
    if (!holds) {
      throw new Violation(
          invariant, "seed %d of holders, entry %d: %s".formatted(seed, nextIndex() - 1, text));
    }
  }
}
