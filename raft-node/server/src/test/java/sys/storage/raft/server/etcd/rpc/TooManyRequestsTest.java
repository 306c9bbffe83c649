package sys.storage.raft.server.etcd.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import org.junit.jupiter.api.Test;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.WatchGrpc;

class TooManyRequestsTest {
  private static final Status REFUSAL = TooManyRequests.because("no room");

  @Test
  void aLoginIsRefusedWithATextThatEtcdsClientDoesNotKnow() {
    Status sent = TooManyRequests.forClientOf(AuthGrpc.getAuthenticateMethod(), REFUSAL);
    assertThat(sent.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(sent.getDescription()).doesNotContain("too many requests").endsWith("no room");
  }

  @Test
  void aStreamIsRefusedWithACodeThatMakesItsClientReopenIt() {
    assertThat(TooManyRequests.forClientOf(WatchGrpc.getWatchMethod(), REFUSAL).getCode())
        .isEqualTo(Status.Code.UNAVAILABLE);
  }

  @Test
  void otherCallsAndOtherErrorsKeepTheirStatus() {
    assertThat(TooManyRequests.forClientOf(KVGrpc.getPutMethod(), REFUSAL)).isSameAs(REFUSAL);
    assertThat(TooManyRequests.forClientOf(AuthGrpc.getAuthenticateMethod(), Status.INTERNAL))
        .isSameAs(Status.INTERNAL);
  }
}
