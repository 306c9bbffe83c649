package sys.storage.raft.server.peers.compression;

import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Factory;

/**
 * Writes the gzip format, and compresses only the blocks for which that pays. Each write is judged
 * by itself, so buffer small writes. Not thread-safe.
 *
 * <p>Deflate is slowest on random bytes, where it saves nothing. LZ4 passes over such bytes fifty
 * times as fast, but does not halve JSON that has many identifiers. LZ4 therefore judges a sample
 * of each block, and Deflate compresses.
 */
public final class SelectiveGzipStream extends GZIPOutputStream {

  /** The garbage collector waits while zlib reads a block, so blocks are small. */
  private static final int BLOCK_BYTES = 64 << 10;

  private static final int SAMPLE_BYTES = 8 << 10;

  /** Keys and headers alone shrink a sample of random values by less than this. */
  private static final double LEAST_SAVING = 0.25;

  /** This implementation needs neither a native library nor {@code Unsafe}. */
  private static final LZ4Compressor SAMPLER = LZ4Factory.safeInstance().fastCompressor();

  public SelectiveGzipStream(OutputStream out) throws IOException {
    super(out, BLOCK_BYTES);
  }

  /** Returns whether a write of these bytes would compress any block. */
  public static boolean wouldCompress(byte[] bytes, int offset, int length) {
    for (int done = 0; done < length; done += BLOCK_BYTES) {
      if (sampleShrinks(bytes, offset + done, Math.min(BLOCK_BYTES, length - done))) {
        return true;
      }
    }
    return false;
  }

  private static boolean sampleShrinks(byte[] bytes, int offset, int length) {
    int sample = Math.min(SAMPLE_BYTES, length);
    var target = new byte[SAMPLER.maxCompressedLength(sample)];
    int compressed = SAMPLER.compress(bytes, offset + (length - sample) / 2, sample, target, 0);
    return sample - compressed >= sample * LEAST_SAVING;
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
    for (int done = 0; done < length; done += BLOCK_BYTES) {
      int block = Math.min(BLOCK_BYTES, length - done);
      setLevel(
          sampleShrinks(bytes, offset + done, block)
              ? Deflater.BEST_SPEED
              : Deflater.NO_COMPRESSION);
      super.write(bytes, offset + done, block);
    }
  }

  /** zlib applies the former level to any input that it is given together with the new level. */
  private void setLevel(int level) throws IOException {
    def.setLevel(level);
    for (int count = def.deflate(buf); count > 0; count = def.deflate(buf)) {
      out.write(buf, 0, count);
    }
  }
}
