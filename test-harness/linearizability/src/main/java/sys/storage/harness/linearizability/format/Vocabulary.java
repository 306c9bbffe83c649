package sys.storage.harness.linearizability.format;

import java.util.Set;
import java.util.function.Function;

/**
 * Defines how the operations of a data type are written in JSON lines.
 *
 * @param <I> type of the inputs
 * @param <O> type of the outputs
 * @param keyed whether each operation must have a key
 * @param fields the fields that a line may have in addition to the common ones
 * @param input parses a request
 * @param output parses a response
 */
record Vocabulary<I, O>(
    boolean keyed, Set<String> fields, Function<Fields, I> input, Function<Fields, O> output) {}
