/**
 * What a document may contain, by its schema and by what the API server knows of single built-in
 * kinds; errors in the words of the real server.
 */
@NullMarked
package sys.storage.harness.kubernetes.api.validation;

import org.jspecify.annotations.NullMarked;
