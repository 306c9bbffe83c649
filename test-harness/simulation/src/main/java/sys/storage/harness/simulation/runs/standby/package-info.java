/**
 * Primary and standby clusters that copy each other's logs and switch roles (rules 26 to 29).
 *
 * <p>Two or three clusters run the real state machine, and the real code that copies a log, takes
 * over and fences. Each cluster's Raft is reduced to one log, whose uncommitted entries can be
 * lost. Members lag and restart, and deposed leaders go on copying. Proposals and calls between
 * clusters are lost, delayed and duplicated. Clusters are partitioned, restored from backups, and
 * told to follow or to take over in any order. At the end the faults stop, all clusters follow one
 * primary, and that primary hands over to a standby.
 *
 * <p>The same run backs up one cluster and archives its log, with the real code for backups,
 * retention and restores. Members are cut off from their leader, and the archiver restarts. The
 * destination fails before and after a call takes effect. In a quarter of the runs, its files are
 * damaged. In a last phase, the primary's volumes are rolled back several times.
 *
 * <ul>
 *   <li>{@code StandbysHaveCommittedStates}: a standby has the state that the primary committed at
 *       the standby's position.
 *   <li>{@code OnePrimaryPerEpoch}, {@code OneSuccessorPerEpoch}: only one cluster accepts writes
 *       in an epoch, and only one continues it without skipping revisions.
 *   <li>{@code RevisionsAreUsedOnce}, {@code RevisionsNeverDecrease}: no two writes to a store have
 *       the same revision, and a cluster's revision never decreases.
 *   <li>{@code NoWriteAfterHandOver}: a cluster that has handed over or was fenced executes no
 *       write.
 *   <li>{@code SuccessorsCanBeFenced}: a cluster that is promoted in place of a known successor can
 *       fence that successor.
 *   <li>{@code PromotionsHaveWhatTheyClaim}: a promoted cluster has every write up to the revision
 *       that it reports. After a lossless promotion, it has every write.
 *   <li>{@code PrimariesAreAskedFirst}, {@code PlannedSwitchesAreLossless}: a promotion that has
 *       caught up asks the primary to hand over. Without faults, it loses nothing.
 *   <li>{@code DiscardedWritesAreKept}: a cluster records the writes that it discards. Of compacted
 *       writes, it records the values that outlived the compaction.
 *   <li>{@code RetriesApplyOnce}: a retried write is not executed again by a cluster that has the
 *       first attempt.
 *   <li>{@code MembersAgree}: the members of a cluster have the same replies, states, roles and
 *       epochs.
 *   <li>{@code StandbysConverge}: without faults, each standby reaches the primary's state, or
 *       refuses it for a documented reason.
 *   <li>{@code PrimariesAreNotOverruled}, {@code PrimariesKeepTheirRole}: only a forced promotion
 *       overrules a primary that answers, and a promoted cluster does not follow its predecessor.
 *   <li>{@code BackupsHaveEarlierWrites}: a backup has every write that was acknowledged before it
 *       was requested, unless it is marked as unconfirmed.
 *   <li>{@code RestoredStatesExisted}: a restored state is one that the cluster had, at the
 *       reported revision.
 *   <li>{@code RestoresReachWhatWasAsked}: a restore without a warning has the state at the
 *       requested time or revision.
 *   <li>{@code RestoredClustersAreNotFenced}: a backup of a fenced cluster restores as a primary.
 *   <li>{@code RetentionKeepsItsPromise}: the newest backups, the verified one, and the moments
 *       since the oldest of the newest backups can still be restored.
 *   <li>{@code BackupsHaveNoSecret}: no file in the destination has the secret that signs tokens.
 *   <li>{@code ArchivesCatchUp}: without faults, a restore to the present is exact.
 * </ul>
 *
 * <p>A recovered cluster in this test starts from committed entries only. A real recovery also
 * keeps the uncommitted entries of the surviving member; {@code RecoveredEpochTest} covers that
 * case.
 */
@NullMarked
package sys.storage.harness.simulation.runs.standby;

import org.jspecify.annotations.NullMarked;
