/** Member processes on loopback addresses, without Kubernetes, that a test can kill and pause. */
@NullMarked
package sys.storage.harness.lab.members.nodes;

import org.jspecify.annotations.NullMarked;
