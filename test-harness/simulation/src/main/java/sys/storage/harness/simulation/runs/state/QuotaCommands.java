package sys.storage.harness.simulation.runs.state;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.raft.engine.state.command.Command;
import sys.storage.raft.engine.state.command.CommandCodec;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdCommand.Kind;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.etcd.api.Compare;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;

/**
 * Generates writes of both APIs below nested prefixes, each with the effect that it should have.
 */
final class QuotaCommands {
  static final List<String> PREFIXES = List.of("a", "a/", "a/b/", "a/c/", "a0", "b/", "b/2");
  static final long LEASE = 7;

  private static final int KEYS = 4;
  private static final int LARGE_BYTES = 6_000;

  private final Draws draws;

  /**
   * A command as the log stores it.
   *
   * @param effect changes a map from each key to the length of its value
   */
  record Write(ByteString command, Consumer<NavigableMap<String, Integer>> effect) {}

  QuotaCommands(Draws draws) {
    this.draws = draws;
  }

  Write any() {
    var effects = new ArrayList<Consumer<NavigableMap<String, Integer>>>();
    byte[] command =
        switch (draws.below(8)) {
          case 0, 1, 2 -> EtcdCommand.encode(Kind.PUT, put(effects));
          case 3 -> EtcdCommand.encode(Kind.DELETE_RANGE, deletion(effects));
          case 4, 5 -> EtcdCommand.encode(Kind.TXN, transaction(effects));
          default -> CommandCodec.encode(batch(effects));
        };
    return new Write(ByteString.copyFrom(command), keys -> effects.forEach(it -> it.accept(keys)));
  }

  /** Writes so many keys that the keyspace counts them in several spans. */
  byte[] fill() {
    List<Operation> puts =
        IntStream.range(0, 700)
            .<Operation>mapToObj(
                i -> new Operation.Put(Key.of(key() + "-" + i), Value.of(new byte[draws.below(9)])))
            .toList();
    return CommandCodec.encode(new Command(Optional.empty(), List.of(), puts));
  }

  private String key() {
    return draws.pick(PREFIXES) + draws.below(KEYS);
  }

  private int length() {
    return draws.below(draws.below(3) == 0 ? LARGE_BYTES : 20);
  }

  private PutRequest put(List<Consumer<NavigableMap<String, Integer>>> effects) {
    String key = key();
    var put =
        PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(key))
            .setLease(draws.below(5) == 0 ? LEASE : 0);
    if (draws.below(10) == 0) {
      effects.add(keys -> keys.putIfAbsent(key, 0));
      return put.setIgnoreValue(true).build();
    }
    int length = length();
    effects.add(keys -> keys.put(key, length));
    return put.setValue(ByteString.copyFrom(new byte[length])).build();
  }

  private DeleteRangeRequest deletion(List<Consumer<NavigableMap<String, Integer>>> effects) {
    String from = key();
    String end =
        switch (draws.below(8)) {
          case 0 -> "\0";
          case 1, 2 -> key();
          default -> "";
        };
    effects.add(keys ->
        keys.tailMap(from)
            .keySet()
            .removeIf(
                it -> end.isEmpty() ? it.equals(from) : end.equals("\0") || it.compareTo(end) < 0));
    return DeleteRangeRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8(from))
        .setRangeEnd(ByteString.copyFromUtf8(end))
        .build();
  }

  private TxnRequest transaction(List<Consumer<NavigableMap<String, Integer>>> effects) {
    boolean succeeds = draws.below(2) == 0;
    return TxnRequest.newBuilder()
        .addCompare(
            Compare.newBuilder()
                .setKey(ByteString.copyFromUtf8("absent"))
                .setVersion(succeeds ? 0 : 1))
        .addAllSuccess(branch(succeeds ? effects : new ArrayList<>()))
        .addAllFailure(branch(succeeds ? new ArrayList<>() : effects))
        .build();
  }

  private List<RequestOp> branch(List<Consumer<NavigableMap<String, Integer>>> effects) {
    return IntStream.range(0, draws.below(4))
        .mapToObj(_ ->
            switch (draws.below(10)) {
              case 0 -> RequestOp.newBuilder().setRequestTxn(transaction(effects)).build();
              case 1, 2, 3, 4 ->
                  RequestOp.newBuilder().setRequestDeleteRange(deletion(effects)).build();
              default -> RequestOp.newBuilder().setRequestPut(put(effects)).build();
            })
        .toList();
  }

  private Command batch(List<Consumer<NavigableMap<String, Integer>>> effects) {
    var operations = new ArrayList<Operation>();
    for (int left = 1 + draws.below(3); left > 0; left--) {
      String key = key();
      if (draws.below(3) == 0) {
        operations.add(new Operation.Delete(Key.of(key)));
        effects.add(keys -> keys.remove(key));
      } else {
        int length = length();
        operations.add(new Operation.Put(Key.of(key), Value.of(new byte[length])));
        effects.add(keys -> keys.put(key, length));
      }
    }
    return new Command(Optional.empty(), List.of(), operations);
  }
}
