package sys.storage.raft.server.etcd.gateway;

import io.grpc.Metadata;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Converts HTTP request headers to gRPC metadata. */
final class GrpcMetadataConverter {

  /** A header with this prefix is passed to the call, without the prefix. */
  private static final String PREFIX = "grpc-metadata-";

  private static final Set<String> TAKEN = Set.of("authorization", "x-request-id");

  /**
   * The allowed metadata names. Excludes binary metadata, and the {@code raft-} names with which
   * members mark forwarded calls.
   */
  private static final Pattern NAME = Pattern.compile("(?!raft-)[0-9a-z_.-]+(?<!-bin)");

  private GrpcMetadataConverter() {}

  static Metadata of(HttpHeaders headers) {
    var found = new Metadata();
    for (Map.Entry<String, String> header : headers) {
      String name = header.getKey().toLowerCase(Locale.ROOT);
      boolean meant = name.startsWith(PREFIX);
      String inCall = meant ? name.substring(PREFIX.length()) : name;
      if ((meant || TAKEN.contains(name)) && NAME.matcher(inCall).matches()) {
        found.put(Metadata.Key.of(inCall, Metadata.ASCII_STRING_MARSHALLER), header.getValue());
      }
    }
    return found;
  }
}
