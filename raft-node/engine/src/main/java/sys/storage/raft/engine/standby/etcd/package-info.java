/**
 * How a standby follows an etcd, and takes its place. The README of this module describes the
 * steps.
 */
@NullMarked
package sys.storage.raft.engine.standby.etcd;

import org.jspecify.annotations.NullMarked;
