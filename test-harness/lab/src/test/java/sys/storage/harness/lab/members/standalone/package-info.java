/** Tests of member processes that run without an operator. */
@NullMarked
package sys.storage.harness.lab.members.standalone;

import org.jspecify.annotations.NullMarked;
