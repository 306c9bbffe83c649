package sys.storage.raft.node.state;

/** The hash of the state and its revision, read together so that no write falls between them. */
public record RevisionHash(long hash, long revision) {}
