package sys.storage.raft.engine.admin.export;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What an archiver tells the member from which it reads.
 *
 * @param archiver the ID with which the archiver was started; may be empty
 * @param until the store has every write that was acknowledged before this time
 * @param delay how long ago {@code until} was, by the archiver's clock
 * @param missingKey the start of a public key that opens stored files, and that the archiver lacks
 */
public record ArchiverProgress(
    String archiver, Instant until, Duration delay, Optional<String> missingKey) {}
