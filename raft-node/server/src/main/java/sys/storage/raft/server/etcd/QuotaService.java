package sys.storage.raft.server.etcd;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import java.util.List;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.admin.QuotaStatus;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.keyspace.quota.Quotas;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.etcd.api.ListQuotasRequest;
import sys.storage.raft.etcd.api.ListQuotasResponse;
import sys.storage.raft.etcd.api.QuotaGrpc;
import sys.storage.raft.etcd.api.SetQuotaRequest;
import sys.storage.raft.etcd.api.SetQuotaResponse;

/** The calls of {@code raft-node quota}. The {@link AuthorizationInterceptor} admits only root. */
final class QuotaService extends QuotaGrpc.QuotaImplBase {
  private final ReadableState state;
  private final CommandSubmitter commands;

  QuotaService(ReadableState state, CommandSubmitter commands) {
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
    List<QuotaStatus> quotas = state.quotas().counters().map(Quotas.Counter::status).toList();
    out.onNext(
        ListQuotasResponse.newBuilder()
            .setJson(ByteString.copyFromUtf8(Json.MAPPER.valueToTree(quotas).toString()))
            .build());
    out.onCompleted();
  }
}
