package sys.storage.raft.engine.store;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.core.Witness;
import sys.storage.raft.core.configuration.MemberId;

/** Encodes a {@link Witness} as its term (8 bytes), its incarnation (16) and its name. */
final class WitnessCodec {

  private static final int NAME_AT = 3 * Long.BYTES;

  private WitnessCodec() {}

  static byte[] encode(Witness witness) {
    byte[] name = witness.member().name().getBytes(StandardCharsets.UTF_8);
    UUID incarnation = witness.member().incarnation();
    return ByteBuffer.allocate(NAME_AT + name.length)
        .putLong(witness.term())
        .putLong(incarnation.getMostSignificantBits())
        .putLong(incarnation.getLeastSignificantBits())
        .put(name)
        .array();
  }

  /** Returns empty for a request without a witness, as a member of 0.6.0 sends it. */
  static Optional<Witness> decode(byte[] payload) {
    if (payload.length <= NAME_AT) {
      return Optional.empty();
    }
    ByteBuffer in = ByteBuffer.wrap(payload);
    long term = in.getLong();
    var name = new String(payload, NAME_AT, payload.length - NAME_AT, StandardCharsets.UTF_8);
    return Optional.of(new Witness(new MemberId(name, new UUID(in.getLong(), in.getLong())), term));
  }
}
