/**
 * Compares stores on one machine. Each store has three members and receives the same writes from
 * the same load generator, and the cost of those writes is measured.
 */
@NullMarked
package sys.storage.harness.bench.compare;

import org.jspecify.annotations.NullMarked;
