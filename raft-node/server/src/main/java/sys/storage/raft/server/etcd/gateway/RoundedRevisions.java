package sys.storage.raft.server.etcd.gateway;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.grpc.Status;
import java.math.BigDecimal;
import sys.storage.raft.engine.state.settings.SkippedRevisions;

/**
 * Protects clients whose JSON encoder rounds long revisions. Lua's encoder keeps 14 digits, so it
 * writes the revision 1798328500066061 as {@code 1.7983285000661e+15}. Only a cluster that an
 * earlier release restored has such revisions.
 */
final class RoundedRevisions {

  private static final int KEPT_DIGITS = 14;

  private RoundedRevisions() {}

  /**
   * Returns the value to use for a field. A watch starts at the lowest revision that its client can
   * have meant, so the client may get an event twice, but misses none.
   *
   * @param text the number as the client wrote it
   * @throws io.grpc.StatusRuntimeException for any other revision that was evidently rounded
   */
  static long correct(FieldDescriptor field, String text, long value) {
    if (value < SkippedRevisions.FIRST_LONG
        || !isRevision(field)
        || new BigDecimal(text).precision() > KEPT_DIGITS) {
      return value;
    }
    if (field.getName().equals("start_revision")) {
      int lostDigits = Long.toString(value).length() - KEPT_DIGITS;
      return value - Math.powExact(10L, lostDigits) / 2;
    }
    throw Status.INVALID_ARGUMENT
        .withDescription(
            "etcdserver: %s %s has been rounded: send all of its digits, as a string"
                .formatted(field.getName(), text))
        .asRuntimeException();
  }

  private static boolean isRevision(FieldDescriptor field) {
    return field.getName().endsWith("revision") || field.getName().equals("rev");
  }
}
