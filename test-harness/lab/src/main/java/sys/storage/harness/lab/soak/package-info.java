/**
 * The soak test: minutes of mixed load on a live cluster in safe mode, with random faults of all
 * kinds and continuous scaling. The linearizability checker then checks the clients' history.
 *
 * <p>The soak test runs a live cluster in safe mode for at least five minutes. Use {@code
 * DURATION=1m}, for example, to change the duration. Sixteen clients send puts, gets, deletes and
 * conditional writes. Half of them use the etcd API and half use HTTP, all on the same keys. Four
 * more clients watch those keys through the etcd API on any member, and constantly interrupt and
 * resume their watches.
 *
 * <p>Meanwhile the test scales the cluster 3 to 5 to 3 and injects one fault after another. There
 * are 21 kinds, in these groups:
 *
 * <ul>
 *   <li>network partitions, and delayed, lost, duplicated or reordered messages;
 *   <li>slow and failing fsyncs;
 *   <li>SIGKILL and SIGSTOP of members, leaders and the operator;
 *   <li>repeated transfers of leadership;
 *   <li>a deleted pod or a wiped disk.
 * </ul>
 *
 * <p>A fault counts only after the test has verified that it took effect. At the end, the checker
 * verifies the recorded history. The test fails in any of these cases:
 *
 * <ul>
 *   <li>The history is not linearizable, or the checker cannot decide.
 *   <li>A watch violates one of etcd's guarantees.
 *   <li>The members' states differ.
 *   <li>The cluster does not recover.
 *   <li>The run had too little activity to be meaningful.
 * </ul>
 *
 * <p>A run of five minutes or more needs 100,000 answered operations and every kind of fault. A
 * shorter run needs 1,000 operations. On a slow or busy machine, the run continues past its
 * duration until it meets these requirements, for at most 15 more minutes.
 *
 * <p>{@code make suite NAME=soak SEED=7} injects the same faults in the same order each time.
 * {@code bin/lab check --format jsonl target/soak/soak.jsonl} checks the recorded history again.
 */
@NullMarked
package sys.storage.harness.lab.soak;

import org.jspecify.annotations.NullMarked;
