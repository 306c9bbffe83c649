package sys.storage.raft.server.etcd.gateway;

import io.netty.handler.codec.http.HttpResponseStatus;

/** Answers the HTTP requests that call no method of the etcd API. May block. */
public interface Pages {

  Pages NONE = exchange -> exchange.answer(HttpResponseStatus.NOT_FOUND);

  void answer(GatewayHttpExchange exchange);
}
