/**
 * The entry point of the command-line laboratory. The subpackages hold the programs that drive a
 * live cluster. Nothing here is needed to run the product.
 */
@NullMarked
package sys.storage.harness.lab;

import org.jspecify.annotations.NullMarked;
