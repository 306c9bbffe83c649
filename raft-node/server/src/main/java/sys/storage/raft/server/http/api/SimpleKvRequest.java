package sys.storage.raft.server.http.api;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.google.common.base.Utf8;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.kv.KvHeaders;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.server.http.RequestBodyReader;
import sys.storage.raft.server.http.RequestId;
import sys.storage.raft.server.http.RequestParser;

/**
 * A single-key request that is simple enough for {@link FastPathKvHandler}. The request has no
 * conditional header and no session headers. Its only allowed query parameter is {@code
 * consistency=local} on a read. Its key needs no percent-decoding.
 *
 * @param method the method, with POST mapped to PUT
 * @param name the key as text, which needs no escapes in JSON
 * @param json whether the value is sent or returned as JSON; otherwise the body is the raw value
 * @param local whether a read asks for this member's local state
 * @param mayForward whether the request may be forwarded to another member
 * @param id the {@link RequestId} that the client chose, to be echoed in the response
 */
record SimpleKvRequest(
    Method method,
    String name,
    boolean json,
    boolean local,
    boolean mayForward,
    Optional<HttpField> id) {

  enum Method {
    GET,
    PUT,
    DELETE
  }

  private static final String OWN_HEADERS = "X-Raft-";
  private static final String LOCAL = "consistency=local";

  /** Returns empty if the request does not qualify for the fast path. */
  static Optional<SimpleKvRequest> of(Request request) {
    Method method;
    switch (request.getMethod()) {
      case "GET" -> method = Method.GET;
      case "PUT", "POST" -> method = Method.PUT;
      case "DELETE" -> method = Method.DELETE;
      default -> {
        return Optional.empty();
      }
    }
    String path = request.getHttpURI().getPath();
    String query = request.getHttpURI().getQuery();
    boolean reading = method == Method.GET;
    if (path == null || !isPlainKey(path) || (query != null && !(reading && query.equals(LOCAL)))) {
      return Optional.empty();
    }
    boolean json = true;
    boolean acceptSeen = false;
    boolean mayForward = true;
    Optional<HttpField> id = Optional.empty();
    for (HttpField field : request.getHeaders()) {
      HttpHeader header = field.getHeader();
      if (header == null) {
        if (field.getName().regionMatches(true, 0, OWN_HEADERS, 0, OWN_HEADERS.length())) {
          mayForward = false;
          if (!isPlainOwnHeader(field)) {
            return Optional.empty();
          }
        } else if (field.getName().equalsIgnoreCase(RequestId.HEADER)) {
          id = Optional.of(field).filter(given -> RequestId.isValid(given.getValue()));
        }
        continue;
      }
      switch (header) {
        case IF_MATCH, IF_NONE_MATCH, CONTENT_ENCODING, TRANSFER_ENCODING, EXPECT -> {
          return Optional.empty();
        }
        case ACCEPT -> {
          boolean bytes = field.getValue().startsWith(RequestBodyReader.BYTES);
          if (acceptSeen || (bytes && !reading)) {
            return Optional.empty();
          }
          acceptSeen = true;
          if (reading) {
            json = !bytes;
          }
        }
        case CONTENT_TYPE -> {
          if (reading) {
            continue; // There is no body.
          }
          json = !field.getValue().equals(RequestBodyReader.BYTES);
          if (json
              && !field.getValue().equals(RequestBodyReader.JSON)
              && !field.getValue().equals(KvRoutes.CURL_DEFAULT)) {
            return Optional.empty();
          }
        }
        default -> {}
      }
    }
    return Optional.of(
        new SimpleKvRequest(
            method,
            path.substring(RequestParser.KEY_PATH.length()),
            json,
            query != null,
            mayForward,
            id));
  }

  private static boolean isPlainOwnHeader(HttpField field) {
    return field.getName().equalsIgnoreCase(KvHeaders.NO_FORWARD)
        && "true".equals(field.getValue());
  }

  private static boolean isPlainKey(String path) {
    int start = RequestParser.KEY_PATH.length();
    if (!path.startsWith(RequestParser.KEY_PATH)
        || path.length() == start
        || path.length() > start + Key.MAX_BYTES) {
      return false;
    }
    for (int i = start; i < path.length(); i++) {
      char c = path.charAt(i);
      boolean plain =
          (c >= 'a' && c <= 'z')
              || (c >= 'A' && c <= 'Z')
              || (c >= '0' && c <= '9')
              || c == '-'
              || c == '_'
              || c == ':'
              || ((c == '/' || c == '.') && path.charAt(i - 1) != '/');
      if (!plain) {
        return false;
      }
    }
    return true;
  }

  Key key() {
    return Key.of(name.getBytes(US_ASCII));
  }

  /**
   * Extracts the value from a body. Returns empty if a JSON body is not exactly {@code
   * {"value":"…"}}.
   */
  Optional<byte[]> value(byte[] body) {
    if (!json) {
      return Optional.of(body);
    }
    try (JsonParser parser = Json.MAPPER.getFactory().createParser(body)) {
      if (parser.nextToken() == JsonToken.START_OBJECT
          && "value".equals(parser.nextFieldName())
          && parser.nextToken() == JsonToken.VALUE_STRING) {
        String value = parser.getText();
        if (parser.nextToken() == JsonToken.END_OBJECT
            && parser.nextToken() == null
            && Utf8.isWellFormed(body)) {
          var _ = Utf8.encodedLength(value); // Throws for an unpaired surrogate.
          return Optional.of(value.getBytes(StandardCharsets.UTF_8));
        }
      }
    } catch (IOException | IllegalArgumentException e) {
      // The regular path reports the error.
    }
    return Optional.empty();
  }
}
