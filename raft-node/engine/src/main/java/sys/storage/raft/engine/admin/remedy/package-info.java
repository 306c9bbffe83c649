/** The advice in a member's messages that differs with and without the operator. */
@NullMarked
package sys.storage.raft.engine.admin.remedy;

import org.jspecify.annotations.NullMarked;
