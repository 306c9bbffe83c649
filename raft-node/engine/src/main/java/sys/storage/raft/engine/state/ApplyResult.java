package sys.storage.raft.engine.state;

/**
 * The result of applying one entry. No-op ({@code BLANK}) and configuration entries have an empty
 * reply.
 *
 * @param index the index of the entry
 * @param term the term of the entry. If a command was proposed at this index in a different term,
 *     then that command was not applied
 * @param reply the encoded {@link sys.storage.raft.engine.state.command.Outcome}
 */
@SuppressWarnings("ArrayRecordComponent") // The array is neither compared nor copied.
public record ApplyResult(long index, long term, byte[] reply) {}
