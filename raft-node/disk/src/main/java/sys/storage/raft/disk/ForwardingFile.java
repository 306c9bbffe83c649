package sys.storage.raft.disk;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Passes each call to another file, for subclasses that change a few of them. */
public abstract class ForwardingFile implements DiskFile {
  private final DiskFile file;

  protected ForwardingFile(DiskFile file) {
    this.file = file;
  }

  @Override
  public int readDirect(ByteBuffer target, long position) throws IOException {
    return file.readDirect(target, position);
  }

  @Override
  public long size() throws IOException {
    return file.size();
  }

  @Override
  public int read(ByteBuffer target, long position) throws IOException {
    return file.read(target, position);
  }

  @Override
  public void write(ByteBuffer source, long position) throws IOException {
    file.write(source, position);
  }

  @Override
  public void zeroFill(long position, int bytes) throws IOException {
    file.zeroFill(position, bytes);
  }

  @Override
  public void writeOverZeros(ByteBuffer source, long position, long fileBytes) throws IOException {
    file.writeOverZeros(source, position, fileBytes);
  }

  @Override
  public void sync() throws IOException {

    file.sync();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
