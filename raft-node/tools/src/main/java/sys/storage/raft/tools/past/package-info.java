/** Lists the changes of a prefix, and makes a prefix as it was. */
@NullMarked
package sys.storage.raft.tools.past;

import org.jspecify.annotations.NullMarked;
