package sys.storage.harness.testbed.cluster;

import java.net.URI;
import java.net.http.HttpRequest;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import sys.storage.raft.client.Login;
import sys.storage.raft.client.kv.KvClient;
import sys.storage.raft.client.kv.KvClientOptions;

/**
 * What a client needs to be served by a cluster's members.
 *
 * @param tls used for addresses that begin with {@code https}
 * @param login empty if the cluster requires none
 */
public record ClientAccess(SSLContext tls, Optional<Login> login) {

  public KvClient client(KvClientOptions options) {
    return new KvClient(
        login.map(it -> options.withLogin(it.user(), it.password())).orElse(options), tls);
  }

  public HttpRequest.Builder request(URI uri) {
    HttpRequest.Builder request = HttpRequest.newBuilder(uri);
    login.ifPresent(it -> request.header("Authorization", it.authorization()));
    return request;
  }
}
