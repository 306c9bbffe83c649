package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.server.testing.RealEtcd;
import sys.storage.raft.server.testing.TestCluster;

/** Users, roles and what they may do, by {@code etcdctl}: all as with a real etcd. */
@Tag("etcd")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class EtcdctlUsersTest {

  /** Written as in {@link EtcdctlTest}; {@code A} is a user with some rights, {@code R} is root. */
  private static final String STORY =
      """
      auth status
      role add root
      user add root:rp
      user add root:rp
      user add alice:ap
      user add bob --no-password
      user add carl:
      role add r1
      role add r1
      role add ""
      role grant-permission r1 readwrite a b
      role grant-permission r1 read c
      role grant-permission r1 write --prefix w/
      role grant-permission r1 read --from-key y
      role grant-permission none read c
      role grant-permission r1 read q a
      role grant-permission r1 read q q
      role grant-permission r1 read "" a
      role get r1
      role get none
      role get root
      user grant-role alice r1
      user grant-role alice none
      user grant-role none r1
      user grant-role alice r1
      user get alice
      user get alice --detail
      user list
      role list
      user get none
      auth enable
      user grant-role root root
      auth enable
      auth enable
      put a 1
      get a
      auth status
      user list
      A put a 1
      A put b 1
      A get a
      A get c
      A put c 1
      A get w/1
      A put w/1 x
      A put w/1 x --prev-kv
      A get a b
      A get a c
      A get a aa
      A get "" --prefix
      A get y --from-key
      A get z
      A del a
      A del a --prev-kv
      A del w/1 --prev-kv
      A del w/ --prefix
      A txn <<value("y1") = "1"||put a 2||get c||
      A txn <<value("d") = "1"||put a 2||get c||
      A txn <<||put a 2|put c 1|||
      compaction 2
      A compaction 2
      R compaction 3
      lease grant 600
      A lease grant 600
      A put a 5 --lease=L
      A lease timetolive L
      A lease timetolive L --keys
      A lease keep-alive L --once
      lease timetolive L
      lease keep-alive L --once
      A lease revoke L
      R lease grant 600
      R put q 5 --lease=L
      A put a 6 --lease=L
      A lease timetolive L
      A lease timetolive L --keys
      A lease keep-alive L --once
      A lease list
      lease list
      R lease list
      A lease revoke L
      lease revoke L
      R lease revoke L
      member list
      endpoint health
      R endpoint health
      A endpoint hashkv
      A alarm list
      alarm list
      A defrag
      A lock a echo locked
      A lock q echo locked
      --user=alice:bad get a
      --user=none:x get a
      A user get alice
      A user get root
      A role get r1
      A role get root
      A user list
      A user add x:y
      A auth status
      A auth disable
      R user delete root
      R role delete root
      R user revoke-role root root
      R user revoke-role alice none
      R role revoke-permission r1 c d
      R role revoke-permission r1 c
      A get c
      A watch a --rev=6
      A watch q
      watch a
      R user passwd alice --interactive=false <<other|
      A get a
      --user=alice:other get a
      R role delete r1
      --user=alice:other get a
      R user get alice
      R user delete alice
      --user=alice:other get a
      R auth status
      R auth disable
      auth status
      get a
      auth disable
      """;

  @Test
  void theProgramSaysTheSame(@TempDir Path directory) throws Exception {
    try (RealEtcd etcd = RealEtcd.start(directory);
        TestCluster cluster = TestCluster.withEtcd(directory, 3)) {
      var leases = new ArrayList<String>();
      var leasesOfEtcd = new ArrayList<String>();
      var wanted = new ArrayList<String>();
      var found = new ArrayList<String>();
      // Etcd 3.6 shows the status to root alone while authentication is on.
      boolean release36 = RealEtcd.isRelease36();
      for (String line : STORY.lines().toList()) {
        String command =
            line.replaceFirst("^A ", "--user=alice:ap ").replaceFirst("^R ", "--user=root:rp ");
        String ofEtcd = EtcdctlTest.run(etcd.address(), command, directory, leasesOfEtcd);
        if (release36 && line.matches("(A )?auth status") && ofEtcd.contains("Error:")) {
          continue;
        }
        wanted.add(ofEtcd);
        found.add(EtcdctlTest.run(cluster.follower().etcd(), command, directory, leases));
      }
      assertThat(found).containsExactlyElementsOf(wanted);
    }
  }
}
