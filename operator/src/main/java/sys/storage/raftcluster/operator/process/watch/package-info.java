/** Holds the objects that the operator watches, each of them once and in little memory. */
@NullMarked
package sys.storage.raftcluster.operator.process.watch;

import org.jspecify.annotations.NullMarked;
