/** Tests that play a client without credentials, or another website. */
@NullMarked
package sys.storage.harness.lab.members.stranger;

import org.jspecify.annotations.NullMarked;
