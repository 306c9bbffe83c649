package sys.storage.raft.server.http.api;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.google.common.base.Utf8;
import java.io.IOException;
import sys.storage.raft.client.kv.KvReply;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.read.RangePage;

/**
 * Writes keys and values as JSON directly from their bytes. Values can be large, and an
 * intermediate text or Base64 string would be another copy in memory.
 */
sealed interface KeyValueJson extends JsonSerializable {

  void write(JsonGenerator json) throws IOException;

  /** The {@code put} event of a watch. */
  record Put(KeyValue written) implements KeyValueJson {
    @Override
    public void write(JsonGenerator json) throws IOException {
      json.writeStartObject();
      fields(json, written);
      json.writeEndObject();
    }
  }

  /** The response to a read of one key. Clients parse it as {@link KvReply.Value}. */
  record Value(KeyValue found, long index, boolean stale) implements KeyValueJson {
    @Override
    public void write(JsonGenerator json) throws IOException {
      json.writeStartObject();
      fields(json, found);
      position(json, index, stale);
      json.writeEndObject();
    }
  }

  /** The response to a range read. Clients parse it as {@link KvReply.Page}. */
  record Range(RangePage page, long revision, long index, boolean stale) implements KeyValueJson {
    @Override
    public void write(JsonGenerator json) throws IOException {
      json.writeStartObject();
      json.writeArrayFieldStart("items");
      for (KeyValue item : page.items()) {
        new Value(item, index, stale).write(json);
      }
      json.writeEndArray();
      json.writeBooleanField("more", page.more());
      json.writeNumberField("revision", revision);
      position(json, index, stale);
      json.writeEndObject();
    }
  }

  private static void fields(JsonGenerator json, KeyValue keyValue) throws IOException {
    json.writeStringField("key", keyValue.key().toString());
    byte[] value = keyValue.value().bytes();
    if (Utf8.isWellFormed(value)) {
      json.writeFieldName("value");
      json.writeUTF8String(value, 0, value.length);
    } else {
      json.writeBinaryField("valueBase64", value);
    }
    json.writeNumberField("revision", keyValue.modRevision());
    json.writeNumberField("createRevision", keyValue.createRevision());
    json.writeNumberField("version", keyValue.version());
  }

  private static void position(JsonGenerator json, long index, boolean stale) throws IOException {
    json.writeNumberField("index", index);
    json.writeBooleanField("stale", stale);
  }

  @Override
  default void serialize(JsonGenerator json, SerializerProvider provider) throws IOException {
    write(json);
  }

  @Override
  default void serializeWithType(
      JsonGenerator json, SerializerProvider provider, TypeSerializer type) throws IOException {
    write(json);
  }
}
