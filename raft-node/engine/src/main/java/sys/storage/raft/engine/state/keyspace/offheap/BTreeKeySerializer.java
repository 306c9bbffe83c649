package sys.storage.raft.engine.state.keyspace.offheap;

import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import org.jspecify.annotations.NullUnmarked;
import org.mapdb.DataInput2;
import org.mapdb.DataOutput2;
import org.mapdb.Serializer;
import org.mapdb.serializer.GroupSerializer;

/**
 * Serializes the keys of a MapDB tree node, and searches them in place. MapDB's own serializer
 * copies all keys of a node just to compare a few of them.
 */
@NullUnmarked // MapDB's API is not null-marked.
final class BTreeKeySerializer implements GroupSerializer<byte[]> {
  private static final int NO_HINT = -1;

  /** The keys of one node, which never change. */
  private static final class Keys {
    private final byte[] bytes;

    /**
     * Where each key is in {@link #bytes}: its start in the upper half of the number, and its end
     * in the lower half.
     */
    private final long[] places;

    /**
     * Where the previous search or insertion ended. New keys tend to follow each other, and each
     * other key that a search visits costs a cache miss. Concurrent readers may overwrite this
     * field, because any value gives the same result.
     */
    private int hint = NO_HINT;

    private Keys(byte[] bytes, long[] places) {
      this.bytes = bytes;
      this.places = places;
    }

    private int start(int index) {
      return (int) (places[index] >>> Integer.SIZE);
    }

    private int end(int index) {
      return (int) places[index];
    }
  }

  private static long place(int start, int length) {
    return (long) start << Integer.SIZE | (start + length);
  }

  @Override
  public void serialize(DataOutput2 out, byte[] key) throws IOException {
    Serializer.BYTE_ARRAY.serialize(out, key);
  }

  @Override
  public byte[] deserialize(DataInput2 input, int available) throws IOException {
    return Serializer.BYTE_ARRAY.deserialize(input, available);
  }

  @Override
  public int compare(byte[] one, byte[] other) {
    return Arrays.compareUnsigned(one, other);
  }

  @Override
  public void valueArraySerialize(DataOutput2 out, Object group) throws IOException {
    Keys keys = (Keys) group;
    for (int i = 0; i < keys.places.length; i++) {
      int length = keys.end(i) - keys.start(i);
      out.packInt(length);
      out.write(keys.bytes, keys.start(i), length);
    }
  }

  /** Shares the input's array, which {@link BTreeNodeStore} never reuses. */
  @Override
  public Object valueArrayDeserialize(DataInput2 input, int size) throws IOException {
    long[] places = new long[size];
    for (int i = 0; i < size; i++) {
      int length = input.unpackInt();
      places[i] = place(input.getPos(), length);
      input.setPos(input.getPos() + length);
    }
    return new Keys(input.internalByteArray(), places);
  }

  @Override
  public int valueArraySearch(Object group, byte[] key) {
    Keys keys = (Keys) group;
    int low = 0;
    int high = keys.places.length - 1;
    int hint = keys.hint;
    while (low <= high) {
      // The two keys around the hint come first, as long as they are candidates.
      int middle = low <= hint && hint <= high + 1 ? Math.max(low, hint - 1) : (low + high) >>> 1;
      int order =
          Arrays.compareUnsigned(
              keys.bytes, keys.start(middle), keys.end(middle), key, 0, key.length);
      if (order == 0) {
        return middle;
      }
      if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    keys.hint = low;
    return -low - 1;
  }

  @Override
  @SuppressWarnings("rawtypes") // The overridden MapDB method uses a raw type.
  public int valueArraySearch(Object group, byte[] key, Comparator orderOfBytes) {
    return valueArraySearch(group, key);
  }

  @Override
  public byte[] valueArrayGet(Object group, int index) {
    Keys keys = (Keys) group;
    return Arrays.copyOfRange(keys.bytes, keys.start(index), keys.end(index));
  }

  @Override
  public int valueArraySize(Object group) {
    return ((Keys) group).places.length;
  }

  @Override
  public Object valueArrayEmpty() {
    return new Keys(new byte[0], new long[0]);
  }

  @Override
  public Object valueArrayFromArray(Object[] objects) {
    byte[][] keys = Arrays.copyOf(objects, objects.length, byte[][].class);
    long[] places = new long[keys.length];
    int start = 0;
    for (int i = 0; i < keys.length; i++) {
      places[i] = place(start, keys[i].length);
      start += keys[i].length;
    }
    return new Keys(Bytes.concat(keys), places);
  }

  @Override
  public Object valueArrayPut(Object group, int index, byte[] key) {
    Keys keys = (Keys) group;
    long[] places = Arrays.copyOf(keys.places, keys.places.length + 1);
    System.arraycopy(keys.places, index, places, index + 1, keys.places.length - index);
    places[index] = place(keys.bytes.length, key.length);
    var grown = new Keys(Bytes.concat(keys.bytes, key), places);
    grown.hint = index + 1;
    return grown;
  }

  @Override
  public Object valueArrayUpdateVal(Object group, int index, byte[] key) {
    return valueArrayPut(valueArrayDeleteValue(group, index + 1), index, key);
  }

  @Override
  public Object valueArrayCopyOfRange(Object group, int from, int to) {
    Keys keys = (Keys) group;
    return new Keys(keys.bytes, Arrays.copyOfRange(keys.places, from, to));
  }

  /** MapDB passes the index that follows the key to delete. */
  @Override
  public Object valueArrayDeleteValue(Object group, int next) {
    Keys keys = (Keys) group;
    long[] places = Arrays.copyOf(keys.places, keys.places.length - 1);
    System.arraycopy(keys.places, next, places, next - 1, keys.places.length - next);
    return new Keys(keys.bytes, places);
  }
}
