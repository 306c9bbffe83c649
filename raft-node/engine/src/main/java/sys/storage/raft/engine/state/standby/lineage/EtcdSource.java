package sys.storage.raft.engine.state.standby.lineage;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;

/**
 * The etcd from which a cluster copies its data, or from which it has taken over.
 *
 * @param clusterId etcd's cluster ID
 * @param version increases with each command that changes the copy, the seal or the findings. A
 *     command names the version that the leader saw before it asked etcd, so a deposed leader's
 *     findings have no effect
 * @param sealed whether etcd's writes are stopped, and the copy is complete. A sealed copy does not
 *     change
 * @param memberUrls the client URLs that etcd's members advertised at the latest seal
 */
public record EtcdSource(
    long clusterId, long version, boolean sealed, List<String> memberUrls, EtcdFindings findings) {

  public EtcdSource {
    memberUrls = List.copyOf(memberUrls);
  }

  /** Returns the source that a converted snapshot names. */
  public static EtcdSource of(long clusterId) {
    return new EtcdSource(clusterId, 0, false, List.of(), EtcdFindings.NONE);
  }

  /** Returns the next version, which is not sealed. */
  public EtcdSource next() {
    return new EtcdSource(clusterId, version + 1, false, memberUrls, findings);
  }

  /** Returns the next version, which is sealed. */
  public EtcdSource seal(List<String> urls) {
    return new EtcdSource(clusterId, version + 1, true, urls, findings);
  }

  /** Returns the next version, which has other findings and keeps the seal. */
  public EtcdSource recording(EtcdFindings next) {
    return new EtcdSource(clusterId, version + 1, sealed, memberUrls, next);
  }

  /** Returns the same version with other findings. */
  public EtcdSource with(EtcdFindings next) {
    return new EtcdSource(clusterId, version, sealed, memberUrls, next);
  }

  /** Writes the fields in order, without the findings. */
  public void writeTo(DataOutput out) throws IOException {
    out.writeLong(clusterId);
    out.writeLong(version);
    out.writeBoolean(sealed);
    TextLists.write(memberUrls, out);
  }

  /** Reads what {@link #writeTo} wrote. */
  public static EtcdSource readFrom(DataInput in) throws IOException {
    return new EtcdSource(
        in.readLong(), in.readLong(), in.readBoolean(), TextLists.read(in), EtcdFindings.NONE);
  }
}
