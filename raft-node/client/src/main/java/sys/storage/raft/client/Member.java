package sys.storage.raft.client;

import java.util.UUID;
import sys.storage.raft.core.configuration.MemberId;

/** A member's identity as it appears in JSON: the pod name and the incarnation. */
public record Member(String name, UUID incarnation) {

  public static Member of(MemberId id) {
    return new Member(id.name(), id.incarnation());
  }

  public MemberId id() {
    return new MemberId(name, incarnation);
  }
}
