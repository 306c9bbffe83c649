package sys.storage.harness.lab.members.overload;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;

/**
 * Fills any request of the etcd API, by the names and types of its fields. It prefers arguments
 * that make a member work hard.
 *
 * <p>No request can change the cluster or lock the clients out: the IDs are those of no member, and
 * no request names one of the {@link Users}.
 */
final class MessageFiller {

  /** The leases 1 to this number exist when a load begins. */
  static final int LEASES = 4;

  static final long LEASE_SECONDS = 3_600;

  private static final int MAX_DEPTH = 5;

  /** Keeps most requests below the size that a member refuses. */
  private static final int VALUE_BUDGET_BYTES = 1_200_000;

  /** Fifteen such ranges are just below what a transaction may read. */
  private static final int PART_OF_DATA_BYTES = 1_000_000;

  /** What a transaction's limit counts for a key, at least. */
  private static final int KEY_BYTES = 64;

  private final DataSet data;
  private final Random random;

  /**
   * Most requests have no filter, no old revision and no writes that collide. Drawn for each field
   * alone, one of these would make nearly every request cheap or invalid.
   */
  private final boolean plain;

  private int valueBytes;

  private MessageFiller(DataSet data, Random random) {
    this.data = data;
    this.random = random;
    this.plain = !oneIn(3);
  }

  static Message fill(Descriptor type, DataSet data, Random random) {
    return new MessageFiller(data, random).message(type, 0);
  }

  private Message message(Descriptor type, int depth) {
    DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
    var fields = new ArrayList<>(type.getFields());
    fields.removeIf(field -> field.getRealContainingOneof() != null);
    // The first alternative is the range of a transaction, and the creation of a watch.
    type.getRealOneofs()
        .forEach(choice ->
            fields.add(choice.getField(plain ? 0 : random.nextInt(choice.getFieldCount()))));
    Map<String, ByteString> related = keyAndValue(type, depth);
    for (FieldDescriptor field : fields) {
      if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && depth == MAX_DEPTH) {
        continue;
      }
      if (field.isRepeated()) {
        for (int count = repetitions(field, depth); count > 0; count--) {
          message.addRepeatedField(field, value(field, related, depth));
        }
      } else {
        message.setField(field, value(field, related, depth));
      }
    }
    if (type.equals(TxnRequest.getDescriptor()) && plain && random.nextBoolean()) {
      // A transaction that writes takes another way: the leader builds its response.
      var put =
          RequestOp.newBuilder()
              .setRequestPut(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(anyName())));
      message.addRepeatedField(type.findFieldByName("success"), put.build());
    }
    return message.build();
  }

  /** These fields depend on each other, so they are drawn together. */
  private Map<String, ByteString> keyAndValue(Descriptor type, int depth) {
    if (type.findFieldByName("range_end") == null) {
      DataSet.Write write = data.anyWrite(random);
      boolean fits = valueBytes + write.value().size() <= VALUE_BUDGET_BYTES;
      ByteString value = fits ? write.value() : DataSet.value(1);
      valueBytes += type.findFieldByName("value") == null ? 0 : value.size();
      return Map.of("key", ByteString.copyFromUtf8(write.key()), "value", value);
    }
    int first = random.nextInt(data.keys());
    // A wide delete would leave the other clients nothing to read. The mix has one near its end.
    boolean deletes = type.getName().contains("Delete");
    // A transaction with several ranges over all data would only be refused.
    boolean inTransaction = depth > 1;
    if (deletes || (inTransaction ? !rarely(5) : rarely(3))) {
      int width =
          deletes
              ? Math.ceilDiv(data.keys(), 1_000)
              : Math.max(1, PART_OF_DATA_BYTES / (data.valueBytes() + KEY_BYTES));
      return Map.of(
          "key",
          ByteString.copyFromUtf8(data.key(first)),
          "range_end",
          ByteString.copyFromUtf8(data.key(first + width)));
    }
    return Map.of("key", data.start(), "range_end", data.end());
  }

  private int repetitions(FieldDescriptor field, int depth) {
    return switch (field.getName()) {
      case "success", "failure" -> plain && depth == 0 ? 15 : 1 + random.nextInt(2);
      default -> rarely(2) ? 1 : 0;
    };
  }

  private Object value(FieldDescriptor field, Map<String, ByteString> related, int depth) {
    String name = field.getName();
    return switch (field.getJavaType()) {
      case MESSAGE -> message(field.getMessageType(), depth + 1);
      case BYTE_STRING -> related.getOrDefault(name, ByteString.copyFromUtf8(anyName()));
      case STRING -> name.equals("hashedPassword") ? "" : anyName();
      case BOOLEAN -> flag(name);
      case ENUM -> {
        List<EnumValueDescriptor> constants = field.getEnumType().getValues();
        yield constants.get(plain ? 0 : random.nextInt(constants.size()));
      }
      case LONG -> number(name);
      case INT -> (int) number(name);
      case FLOAT -> random.nextFloat();
      case DOUBLE -> random.nextDouble();
    };
  }

  private boolean flag(String name) {
    return switch (name) {
      // These make a request cheap or invalid.
      case "count_only", "keys_only", "ignore_value", "ignore_lease" -> rarely(5);
      default -> random.nextBoolean();
    };
  }

  private long number(String name) {
    return switch (name) {
      case "limit" -> rarely(2) ? List.of(1, 1_000, data.keys()).get(random.nextInt(3)) : 0;
      case "ID" -> 1 + random.nextInt(LEASES);
      case "lease" -> rarely(2) ? 1 + random.nextInt(LEASES) : 0;
      case "TTL" -> LEASE_SECONDS;
      // Each batch that filled the store took one revision.
      case "start_revision" -> oneIn(2) ? 1 + random.nextInt(data.batches()) : 0;
      default -> name.endsWith("revision") && rarely(5) ? 1 + random.nextInt(data.batches()) : 0;
    };
  }

  /** There are few names, so that requests meet at the same lock, election, user or role. */
  private String anyName() {
    return "name-" + random.nextInt(3);
  }

  private boolean rarely(int cases) {
    return !plain && oneIn(cases);
  }

  private boolean oneIn(int cases) {
    return random.nextInt(cases) == 0;
  }
}
