package sys.storage.raft.core;

import sys.storage.raft.core.configuration.MemberId;

/**
 * A follower that asks for a read index, with the term that it had after its read began. That is as
 * good as its answer to a heartbeat: it had not voted for a later leader.
 */
public record Witness(MemberId member, long term) {}
