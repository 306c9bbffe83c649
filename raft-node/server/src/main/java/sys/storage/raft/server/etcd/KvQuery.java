package sys.storage.raft.server.etcd;

import java.util.Optional;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.ResponseBuilder;
import sys.storage.raft.engine.state.auth.PermissionChecker.Use;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.etcd.EtcdRangeReader;
import sys.storage.raft.engine.state.etcd.EtcdRangeReader.Encoded;
import sys.storage.raft.engine.state.etcd.EtcdTxnReader;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.store.query.LeaderQuery;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.server.etcd.rpc.CallMemory;

/** Reads keys for the current caller. */
abstract class KvQuery<Q> implements Query<Q, EncodedResponse> {

  abstract Encoded read(Q request, ResponseBuilder responses) throws EtcdFailure;

  abstract Optional<Encoded> readAtOnce(Q request, MemoryAccount account) throws EtcdFailure;

  /** Returns the same read as a query for the leader. */
  abstract LeaderQuery forLeader(Q request);

  static KvQuery<RangeRequest> ofRanges(ReadableState state, CallerAuthenticator authenticator) {
    return new KvQuery<>() {
      @Override
      LeaderQuery forLeader(RangeRequest request) {
        return new LeaderQuery.Range(request);
      }

      @Override
      Encoded read(RangeRequest request, ResponseBuilder responses) throws EtcdFailure {
        authorize(request);
        return EtcdRangeReader.read(state, request, responses);
      }

      @Override
      Optional<Encoded> readAtOnce(RangeRequest request, MemoryAccount account) throws EtcdFailure {
        authorize(request);
        return EtcdRangeReader.readAtOnce(state, request, account);
      }

      private void authorize(RangeRequest request) throws EtcdFailure {
        state
            .rights()
            .require(Use.READ, authenticator.caller(), request.getKey(), request.getRangeEnd());
      }
    };
  }

  static KvQuery<TxnRequest> ofTransactions(
      ReadableState state, CallerAuthenticator authenticator) {
    return new KvQuery<>() {
      @Override
      LeaderQuery forLeader(TxnRequest request) {
        return new LeaderQuery.Txn(request);
      }

      @Override
      Encoded read(TxnRequest request, ResponseBuilder responses) throws EtcdFailure {
        return EtcdTxnReader.read(state, request, authenticator.caller(), responses);
      }

      @Override
      Optional<Encoded> readAtOnce(TxnRequest request, MemoryAccount account) throws EtcdFailure {
        return EtcdTxnReader.readAtOnce(state, request, authenticator.caller(), account);
      }
    };
  }

  @Override
  public final EncodedResponse at(MemberView member, Q request) {
    try {
      return response(member, read(request, CallMemory.current().responses()));
    } catch (EtcdFailure refused) {
      throw EtcdErrors.of(refused);
    }
  }

  @Override
  public final Optional<EncodedResponse> atOnce(MemberView member, Q request) {
    try {
      return readAtOnce(request, CallMemory.current().account())
          .map(found -> response(member, found));
    } catch (EtcdFailure refused) {
      throw EtcdErrors.of(refused);
    }
  }

  private static EncodedResponse response(MemberView member, Encoded found) {
    return new EncodedResponse(
        ResponseHeaders.of(member, found.etcdRevision()), CallMemory.current().own(found.body()));
  }
}
