package sys.storage.raft.server.etcd;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import java.util.List;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.admin.QuotaStatus;
import sys.storage.raft.engine.state.auth.ReadableRanges;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.keyspace.quota.Quotas;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.etcd.api.ListQuotasRequest;
import sys.storage.raft.etcd.api.ListQuotasResponse;
import sys.storage.raft.etcd.api.QuotaGrpc;
import sys.storage.raft.etcd.api.SetQuotaRequest;
import sys.storage.raft.etcd.api.SetQuotaResponse;

/**
 * The calls of {@code raft-node quota}. Only root may set a quota. Any other user sees those that
 * lie within the keys that it may read.
 */
final class QuotaService extends QuotaGrpc.QuotaImplBase {
  private final ReadableState state;
  private final CommandSubmitter commands;
  private final CallerAuthenticator authenticator;

  QuotaService(ReadableState state, CommandSubmitter commands, CallerAuthenticator authenticator) {
    this.authenticator = authenticator;
    this.state = state;
    this.commands = commands;
  }

  @Override
  public void setQuota(SetQuotaRequest request, StreamObserver<SetQuotaResponse> out) {
    EtcdRequestRouter.respond(
        commands.submit(
            EtcdCommand.Kind.SET_QUOTA, request, ReplyDecoder.parsing(SetQuotaResponse.parser())),
        out);
  }

  /** Answers from this member's own state, so that it works in an outage too. */
  @Override
  public void listQuotas(ListQuotasRequest request, StreamObserver<ListQuotasResponse> out) {
    List<QuotaStatus> quotas;
    try {
      quotas = visibleQuotas();
    } catch (EtcdFailure refused) {
      throw EtcdErrors.of(refused);
    }
    out.onNext(
        ListQuotasResponse.newBuilder()
            .setJson(ByteString.copyFromUtf8(Json.MAPPER.valueToTree(quotas).toString()))
            .build());
    out.onCompleted();
  }

  private List<QuotaStatus> visibleQuotas() throws EtcdFailure {
    ReadableRanges readable = state.rights().readableBy(authenticator.caller());
    boolean namesUsers = readable.equals(ReadableRanges.ALL);
    return state
        .quotas()
        .counters()
        .filter(it -> readable.covers(KeyRange.withPrefix(it.quota().prefix())))
        .map(Quotas.Counter::status)
        .map(it ->
            namesUsers
                ? it
                : new QuotaStatus(
                    it.prefix(), it.keys(), it.maxKeys(), it.bytes(), it.maxBytes(), ""))
        .toList();
  }
}
