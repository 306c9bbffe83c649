package sys.storage.harness.bench.compare;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;

/** Requests of the etcd API, which are the same bytes for every store. */
record GrpcRequests(Supplier<URI> leader) implements HttpRequests {

  /** Returns one gRPC message: an uncompressed flag (1 byte), a length (4 bytes), the request. */
  @Override
  public byte[] body(Access access) {
    ByteString key = ByteString.copyFromUtf8(Store.KEY);
    MessageLite request =
        access == Access.WRITE
            ? PutRequest.newBuilder()
                .setKey(key)
                .setValue(ByteString.copyFromUtf8(Store.VALUE))
                .build()
            : RangeRequest.newBuilder()
                .setKey(key)
                .setSerializable(access == Access.LOCAL_READ)
                .build();
    int length = request.getSerializedSize();
    return ByteBuffer.allocate(1 + Integer.BYTES + length)
        .put((byte) 0)
        .putInt(length)
        .put(request.toByteArray())
        .array();
  }

  @Override
  public List<String> request(Access access, Path body) {
    return List.of(
        "-H",
        "content-type: application/grpc",
        "-H",
        "te: trailers",
        "-d",
        body.toString(),
        "%s/etcdserverpb.KV/%s".formatted(leader.get(), access == Access.WRITE ? "Put" : "Range"));
  }
}
