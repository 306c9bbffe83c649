package sys.storage.raft.engine.admin;

import sys.storage.raft.core.configuration.MemberId;

/** A degraded state of one member. The types have the names of etcd's alarms. */
public record Alarm(MemberId member, Type type) {

  /** What is wrong, with the most severe type first. */
  public enum Type {
    /** The member's state differs from that of other members, or its snapshot is damaged. */
    CORRUPT,
    /** The member's volume or memory is full. */
    NOSPACE
  }
}
