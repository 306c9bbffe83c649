/**
 * The operator: a program that observes a RaftCluster, plans one action, carries it out and
 * reports. This package holds the loop and the program around it. The four steps are in the
 * packages {@code observe}, {@code plan}, {@code act} and {@code report}.
 */
@NullMarked
package sys.storage.raftcluster.operator;

import org.jspecify.annotations.NullMarked;
