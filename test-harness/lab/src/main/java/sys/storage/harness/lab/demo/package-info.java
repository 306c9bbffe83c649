/**
 * The demo of the product's main use case. It scales a cluster from three members to five and back
 * under load, kills the leader and the operator along the way, and checks the history.
 */
@NullMarked
package sys.storage.harness.lab.demo;

import org.jspecify.annotations.NullMarked;
