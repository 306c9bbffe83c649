package sys.storage.raft.server.testing;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.Command;
import sys.storage.raft.engine.state.command.Command.ClientSequence;
import sys.storage.raft.engine.state.command.CommandCodec;
import sys.storage.raft.engine.state.command.CommandWithCaller;
import sys.storage.raft.engine.state.command.Condition;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdCommand.Kind;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.etcd.api.AuthEnableRequest;
import sys.storage.raft.etcd.api.AuthRoleAddRequest;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserGrantRoleRequest;
import sys.storage.raft.etcd.api.CompactionRequest;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;

/** Entries of all kinds that a state machine executes, those that it refuses among them. */
public final class RandomLog {

  private static final int KEYS = 12;
  private static final int CLIENTS = 5;
  private static final int LARGE_BYTES = 2_000;

  /** From here on commands have a user. */
  private static final int USERS_FROM = 3_000;

  private final Random random;
  private long logTimeMillis;

  public RandomLog(long seed) {
    random = new Random(seed);
  }

  /**
   * @param revision of the state before the entry: many commands name one not far from it
   */
  public Entry next(int index, long revision) {
    logTimeMillis += random.nextInt(100) == 0 ? 100_000_000 : random.nextInt(1_000);
    if (index == 1 || random.nextInt(500) == 0) {
      return Entry.create(index, 1, logTimeMillis, Entry.Kind.FEATURE_LEVEL, rules());
    }
    byte[] command = index < USERS_FROM ? command(revision) : withUsers(index, revision);
    return Entry.create(index, 1, logTimeMillis, Entry.Kind.COMMAND, command);
  }

  /** What a leader writes: the highest level that all know, and its own limits of the history. */
  private byte[] rules() {
    return ByteBuffer.allocate(1 + 3 * Long.BYTES)
        .put((byte) FeatureLevel.HIGHEST)
        .putLong(20 + random.nextInt(200))
        .putLong(1_000 + random.nextInt(50_000))
        .putLong(0)
        .array();
  }

  private byte[] withUsers(int index, long revision) {
    return switch (index - USERS_FROM) {
      case 0 ->
          encode(
              Kind.USER_ADD,
              AuthUserAddRequest.newBuilder().setName("root").setHashedPassword("h").build());
      case 1 -> encode(Kind.ROLE_ADD, AuthRoleAddRequest.newBuilder().setName("root").build());
      case 2 ->
          encode(
              Kind.USER_GRANT_ROLE,
              AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root").build());
      case 3 ->
          encode(
              Kind.AUTH_ENABLE,
              AuthEnableRequest.newBuilder().setTokenKey(ByteString.copyFromUtf8("t")).build());
      default ->
          CommandWithCaller.encode(
              new Caller(random.nextInt(5) == 0 ? "eve" : "root", 2), command(revision));
    };
  }

  private byte[] command(long revision) {
    return switch (random.nextInt(12)) {
      case 0, 1, 2 -> encode(Kind.PUT, put());
      case 3 -> encode(Kind.DELETE_RANGE, deletion());
      case 4, 5 -> encode(Kind.TXN, transaction(revision));
      case 6 ->
          random.nextInt(5) > 0
              ? encode(Kind.PUT, put())
              : encode(
                  Kind.COMPACT, CompactionRequest.newBuilder().setRevision(near(revision)).build());
      case 7 ->
          encode(Kind.LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(lease()).setTTL(9).build());
      case 8 -> encode(Kind.LEASE_REVOKE, LeaseRevokeRequest.newBuilder().setID(lease()).build());
      case 9 -> {
        byte[] nonsense = new byte[random.nextInt(40)];
        random.nextBytes(nonsense);
        if (nonsense.length > 0) {
          nonsense[0] = (byte) random.nextInt(3);
        }
        yield nonsense;
      }
      default -> CommandCodec.encode(plain(revision));
    };
  }

  private static byte[] encode(Kind kind, MessageLite request) {
    return EtcdCommand.encode(kind, request);
  }

  private ByteString key() {
    return ByteString.copyFromUtf8("k" + random.nextInt(KEYS));
  }

  private long lease() {
    return random.nextInt(4);
  }

  /** Most often it exists, and often it is compacted. */
  private long near(long revision) {
    return Math.max(0, revision + 3 - random.nextInt(random.nextBoolean() ? 20 : 300));
  }

  private PutRequest put() {
    return PutRequest.newBuilder()
        .setKey(key())
        .setValue(ByteString.copyFrom(new byte[random.nextInt(LARGE_BYTES)]))
        .setLease(random.nextInt(3) == 0 ? lease() : 0)
        .setPrevKv(random.nextBoolean())
        .build();
  }

  private DeleteRangeRequest deletion() {
    return DeleteRangeRequest.newBuilder().setKey(key()).setPrevKv(random.nextBoolean()).build();
  }

  /** Refused as a whole when the past that it reads is gone. */
  private TxnRequest transaction(long revision) {
    return TxnRequest.newBuilder()
        .addSuccess(
            RequestOp.newBuilder()
                .setRequestRange(
                    RangeRequest.newBuilder().setKey(key()).setRevision(near(revision))))
        .addSuccess(RequestOp.newBuilder().setRequestPut(put()))
        .build();
  }

  private Command plain(long revision) {
    Optional<ClientSequence> session =
        random.nextBoolean()
            ? Optional.empty()
            : Optional.of(
                new ClientSequence(
                    new UUID(0, random.nextInt(CLIENTS)), 1 + revision / 10 + random.nextInt(3)));
    List<Condition> conditions =
        random.nextInt(3) == 0 ? List.of(new Condition.Exists(plainKey())) : List.of();
    return new Command(session, conditions, List.of(operation(revision), operation(revision)));
  }

  private Key plainKey() {
    return Key.of(key().toByteArray());
  }

  private Operation operation(long revision) {
    return switch (random.nextInt(8)) {
      case 0 -> new Operation.Compact(near(revision));
      case 1, 2 -> new Operation.Get(plainKey());
      case 3 -> new Operation.Delete(plainKey());
      default -> new Operation.Put(plainKey(), Value.of("v" + random.nextInt()));
    };
  }
}
