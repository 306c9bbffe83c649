package sys.storage.raft.engine.state.read;

/** The hash of the keys and their revision, read together so that no write falls between them. */
public record RevisionHash(long hash, long revision) {}
