package sys.storage.raft.node.state;

/**
 * The result of applying one entry. Blank and configuration entries have an empty reply.
 *
 * @param index the index of the entry
 * @param term the term of the entry. A command that was proposed at this index in another term was
 *     not applied
 * @param reply the encoded {@link sys.storage.raft.node.state.command.Outcome}
 */
@SuppressWarnings("ArrayRecordComponent") // The array is neither compared nor copied.
public record ApplyResult(long index, long term, byte[] reply) {}
