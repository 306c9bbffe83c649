/**
 * Carries calls between Netty's connections and the gRPC services, within the member's memory
 * account. {@link sys.storage.raft.server.etcd.rpc.ApiCall} is the entry point.
 *
 * <p>Netty provides HTTP/2, and grpc-java provides the services and interceptors. This package
 * frames the messages itself, because grpc-java's server keeps each whole message in memory. It can
 * neither send one message at the client's pace nor tell the size of a request that is arriving.
 */
@NullMarked
package sys.storage.raft.server.etcd.rpc;

import org.jspecify.annotations.NullMarked;
