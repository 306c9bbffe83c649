package sys.storage.raft.node.state.offheap;

import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import org.jspecify.annotations.NullUnmarked;
import org.mapdb.DataInput2;
import org.mapdb.serializer.SerializerByteArray;

/**
 * Serializes the keys of a MapDB tree node, and searches them in place. MapDB's own serializer
 * copies all keys of a node just to compare a few of them.
 */
@NullUnmarked // MapDB's API is not null-marked.
final class BTreeKeySerializer extends SerializerByteArray {

  /** Compares the keys without copying them, and leaves the input positioned after the last key. */
  @Override
  @SuppressWarnings("rawtypes") // The overridden MapDB method uses a raw type.
  public int valueArrayBinarySearch(byte[] key, DataInput2 input, int size, Comparator orderOfBytes)
      throws IOException {
    byte[] node = input.internalByteArray();
    int keys = input.unpackInt();
    int found = -keys - 1;
    boolean passed = false;
    for (int i = 0; i < keys; i++) {
      int length = input.unpackInt();
      int start = input.getPos();
      if (!passed) {
        int order = Arrays.compareUnsigned(node, start, start + length, key, 0, key.length);
        if (order >= 0) {
          found = order == 0 ? i : -i - 1;
          passed = true;
        }
      }
      input.setPos(start + length);
    }
    return found;
  }
}
