package sys.storage.raft.server.etcd.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.Metadata;
import io.grpc.Status;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.ReadOnlyHttp2Headers;
import io.netty.util.AsciiString;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import sys.storage.raft.engine.state.command.EtcdErrorText;

/** Reads and writes the HTTP/2 headers of gRPC, as PROTOCOL-HTTP2.md of gRPC defines them. */
final class GrpcHeaders {

  private static final AsciiString CONTENT = AsciiString.cached("application/grpc");
  private static final AsciiString STATUS = AsciiString.cached("grpc-status");
  private static final AsciiString MESSAGE = AsciiString.cached("grpc-message");
  private static final AsciiString TIMEOUT = AsciiString.cached("grpc-timeout");
  private static final AsciiString ENCODING = AsciiString.cached("grpc-encoding");
  private static final AsciiString ACCEPTED = AsciiString.cached("grpc-accept-encoding");
  private static final AsciiString REASON = AsciiString.cached("raft-reason");

  /** Headers that clients send with each call, and that no service reads. */
  private static final Set<AsciiString> UNREAD =
      Set.of(
          HttpHeaderNames.CONTENT_TYPE,
          HttpHeaderNames.TE,
          HttpHeaderNames.USER_AGENT,
          TIMEOUT,
          ENCODING,
          ACCEPTED,
          AsciiString.cached("client-api-version"));

  /** The overhead of one header, as HTTP/2 counts it towards the size of a header list. */
  private static final int ENTRY_BYTES = 32;

  static final Http2Headers RESPONSE =
      ReadOnlyHttp2Headers.serverHeaders(
          false, HttpResponseStatus.OK.codeAsText(), HttpHeaderNames.CONTENT_TYPE, CONTENT);

  private static final Http2Headers SUCCESS =
      ReadOnlyHttp2Headers.trailers(false, STATUS, AsciiString.cached("0"));

  private GrpcHeaders() {}

  static boolean isGrpc(Http2Headers request) {
    CharSequence content = request.get(HttpHeaderNames.CONTENT_TYPE);
    return content != null && AsciiString.of(content).startsWith(CONTENT);
  }

  static int bytesOf(Http2Headers headers) {
    int bytes = 0;
    for (Map.Entry<CharSequence, CharSequence> header : headers) {
      bytes += header.getKey().length() + header.getValue().length() + ENTRY_BYTES;
    }
    return bytes;
  }

  /** Returns the metadata of a request. Binary metadata is left out, because no service uses it. */
  static Metadata metadata(Http2Headers request) {
    var metadata = new Metadata();
    for (Map.Entry<CharSequence, CharSequence> header : request) {
      AsciiString name = AsciiString.of(header.getKey());
      if (!Http2Headers.PseudoHeaderName.hasPseudoHeaderFormat(name) && !UNREAD.contains(name)) {
        try {
          metadata.put(key(name.toString()), header.getValue().toString());
        } catch (IllegalArgumentException _) {
          // The name is that of binary metadata, or is valid only in HTTP.
        }
      }
    }
    return metadata;
  }

  private static Metadata.Key<String> key(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  /** Returns the compression of the client's messages, if the client names one. */
  static Optional<String> encoding(Http2Headers request) {
    return Optional.ofNullable(request.get(ENCODING)).map(CharSequence::toString);
  }

  /** Returns the time for which the client waits, if the client names one. */
  static Optional<CharSequence> timeout(Http2Headers request) {
    return Optional.ofNullable(request.get(TIMEOUT));
  }

  /**
   * Parses a timeout such as {@code 5S}.
   *
   * @throws IllegalArgumentException if the text is malformed
   */
  static long nanos(CharSequence timeout) {
    if (timeout.isEmpty()) {
      throw new IllegalArgumentException();
    }
    int last = timeout.length() - 1;
    return unit(timeout.charAt(last)).toNanos(Long.parseUnsignedLong(timeout, 0, last, 10));
  }

  private static TimeUnit unit(char letter) {
    return switch (letter) {
      case 'H' -> TimeUnit.HOURS;
      case 'M' -> TimeUnit.MINUTES;
      case 'S' -> TimeUnit.SECONDS;
      case 'm' -> TimeUnit.MILLISECONDS;
      case 'u' -> TimeUnit.MICROSECONDS;
      case 'n' -> TimeUnit.NANOSECONDS;
      default -> throw new IllegalArgumentException();
    };
  }

  /**
   * Returns the headers that end a response.
   *
   * @param alone whether the response has no earlier headers
   */
  static Http2Headers trailers(Status status, Metadata more, boolean alone) {
    if (status.isOk() && !alone) {
      return SUCCESS;
    }
    Http2Headers trailers = new DefaultHttp2Headers(false);
    if (alone) {
      trailers.status(HttpResponseStatus.OK.codeAsText());
      trailers.add(HttpHeaderNames.CONTENT_TYPE, CONTENT);
    }
    trailers.addInt(STATUS, status.getCode().value());
    EtcdErrorText error = EtcdErrorText.of(Objects.requireNonNullElse(status.getDescription(), ""));
    if (!error.message().isEmpty()) {
      trailers.add(MESSAGE, percentEncoded(error.message()));
    }
    error.explanation().ifPresent(text -> trailers.add(REASON, percentEncoded(text)));
    if (status.getCode() == Status.Code.UNIMPLEMENTED) {
      // An unknown compression has this code, and its client needs to know an alternative.
      trailers.add(ACCEPTED, HttpHeaderValues.GZIP);
    }
    for (String name : more.keys()) {
      if (!name.startsWith("grpc-") && !name.endsWith(Metadata.BINARY_HEADER_SUFFIX)) {
        Optional.ofNullable(more.get(key(name))).ifPresent(value -> trailers.add(name, value));
      }
    }
    return trailers;
  }

  private static String percentEncoded(String text) {
    var encoded = new StringBuilder(text.length());
    for (byte one : text.getBytes(UTF_8)) {
      if (one >= ' ' && one <= '~' && one != '%') {
        encoded.append((char) one);
      } else {
        encoded.append('%').append(HexFormat.of().withUpperCase().toHexDigits(one));
      }
    }
    return encoded.toString();
  }
}
