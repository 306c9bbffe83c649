package sys.storage.raft.engine.store.query;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import sys.storage.raft.engine.resources.memory.MemoryPool;
import sys.storage.raft.engine.state.auth.PermissionChecker;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.read.ReadableLeases;
import sys.storage.raft.engine.store.lease.Lessor;
import sys.storage.raft.etcd.api.LeaseLeasesResponse;
import sys.storage.raft.etcd.api.LeaseStatus;
import sys.storage.raft.etcd.api.LeaseTimeToLiveResponse;

/** Describes leases with their remaining time. The responses have no header. May block. */
record LeaseReports(ReadableLeases state, Lessor lessor) {
  private static final int MAX_KEYS = 100_000;
  private static final int KEYS_PER_READ = 256;

  LeaseTimeToLiveResponse timeToLive(Caller caller, long id, boolean withKeys, long roomBytes)
      throws EtcdFailure {
    if (state.rights().areChecked()) {
      state.rights().requireUser(caller);
      if (withKeys) {
        state.requireKeysOfLease(PermissionChecker.Use.READ, caller, id);
      }
    }
    var response = LeaseTimeToLiveResponse.newBuilder().setID(id);
    OptionalLong granted = state.secondsOfLease(id);
    if (granted.isEmpty()) {
      return response.setTTL(-1).build();
    }
    if (withKeys) {
      addKeys(id, Math.max(roomBytes, MemoryPool.SMALL_BYTES), response);
    }
    long seconds = granted.getAsLong();
    return response.setGrantedTTL(seconds).setTTL(lessor.secondsLeft(id).orElse(seconds)).build();
  }

  private void addKeys(long id, long mostBytes, LeaseTimeToLiveResponse.Builder response)
      throws EtcdFailure {
    long bytes = 0;
    List<Key> keys = state.keysOfLease(id, Optional.empty(), KEYS_PER_READ);
    while (!keys.isEmpty() && response.getKeysCount() < MAX_KEYS) {
      for (Key key : keys.subList(0, Math.min(keys.size(), MAX_KEYS - response.getKeysCount()))) {
        response.addKeys(ByteString.copyFrom(key.bytes()));
        bytes += key.bytes().length;
      }
      if (bytes > mostBytes) {
        throw new EtcdFailure(EtcdFailure.Reason.RESPONSE_TOO_LARGE);
      }
      keys = state.keysOfLease(id, Optional.of(keys.getLast()), KEYS_PER_READ);
    }
  }

  LeaseLeasesResponse list(Caller caller) throws EtcdFailure {
    Set<Long> ids = state.leases().keySet();
    if (state.rights().areChecked()) {
      state.rights().requireUser(caller);
      for (long id : ids) {
        state.requireKeysOfLease(PermissionChecker.Use.READ, caller, id);
      }
    }
    var response = LeaseLeasesResponse.newBuilder();
    lessor
        .inOrderOfTheirEnds(ids)
        .forEach(id -> response.addLeases(LeaseStatus.newBuilder().setID(id)));
    return response.build();
  }
}
