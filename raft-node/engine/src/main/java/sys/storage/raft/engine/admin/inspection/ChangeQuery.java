package sys.storage.raft.engine.admin.inspection;

import com.google.protobuf.ByteString;
import java.io.IOException;
import sys.storage.raft.etcd.api.ChangesRequest;
import sys.storage.raft.etcd.api.KeyChange;

/** Selects the changes of a prefix after one moment, and up to another. */
public record ChangeQuery(ByteString prefix, boolean values, Moment after, Moment until) {

  /** Receives the changes in the order of their revisions. */
  public interface Listener {
    void change(KeyChange change) throws IOException;

    /** Receives a sentence on what the list covers. */
    void note(String text);

    /** Receives a sentence on changes that the list lacks, or may lack. */
    default void gap(String text) {
      note(text);
    }
  }

  public ChangesRequest from(long revision) {
    return ChangesRequest.newBuilder()
        .setPrefix(prefix)
        .setValues(values)
        .setRevision(revision)
        .build();
  }
}
