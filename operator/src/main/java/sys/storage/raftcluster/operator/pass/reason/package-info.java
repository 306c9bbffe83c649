/** Lists every reason that a condition or an event can have, with its meaning and remedy. */
@NullMarked
package sys.storage.raftcluster.operator.pass.reason;

import org.jspecify.annotations.NullMarked;
