package sys.storage.raft.server.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Random;
import java.util.UUID;

/** Generates values that compress as real ones do. */
public final class Values {

  private Values() {}

  /** Returns JSON records in which only the field names and a few words repeat. */
  public static byte[] json(Random random, int bytes) {
    var text = new StringBuilder("[");
    while (text.length() < bytes) {
      text.append(
          "{\"id\":\"%s\",\"name\":\"user-%d\",\"score\":%d,\"active\":%b},"
              .formatted(
                  new UUID(random.nextLong(), random.nextLong()),
                  random.nextInt(1_000_000),
                  random.nextInt(10_000),
                  random.nextBoolean()));
    }
    return text.substring(0, bytes).getBytes(UTF_8);
  }

  public static byte[] random(Random random, int bytes) {
    var value = new byte[bytes];
    random.nextBytes(value);
    return value;
  }
}
