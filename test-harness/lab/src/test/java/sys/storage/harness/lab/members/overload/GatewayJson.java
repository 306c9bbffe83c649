package sys.storage.harness.lab.members.overload;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Message;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

/** Writes a request for the JSON gateway, without the member's own code for that. */
public final class GatewayJson {

  private GatewayJson() {}

  public static String of(Message message) {
    return message.getAllFields().entrySet().stream()
        .map(field -> "\"" + field.getKey().getName() + "\":" + value(field.getValue()))
        .collect(Collectors.joining(",", "{", "}"));
  }

  /** The strings of these tests need no escapes. */
  private static String value(Object value) {
    return switch (value) {
      case Message message -> of(message);
      case List<?> list ->
          list.stream().map(GatewayJson::value).collect(Collectors.joining(",", "[", "]"));
      case ByteString bytes -> '"' + Base64.getEncoder().encodeToString(bytes.toByteArray()) + '"';
      case Boolean flag -> flag.toString();
      case EnumValueDescriptor constant -> '"' + constant.getName() + '"';
      case Object other -> '"' + other.toString() + '"';
    };
  }
}
