package sys.storage.raft.tools.move;

import java.io.IOException;
import java.util.Random;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.StandbyStatus;

/** Draws the faults of a run. The seed fixes their kinds and delays, but not what they hit. */
final class Faults {
  private final Site site;
  private final EtcdServers etcd;
  private final MemberServers members;
  private final Clients clients;
  private final Random random;
  private int spared;

  Faults(Site site, EtcdServers etcd, MemberServers members, Clients clients) {
    this.site = site;
    this.etcd = etcd;
    this.members = members;
    this.clients = clients;
    random = site.plan.random("faults");
  }

  /** Kills servers on both sides, sometimes all of one store. */
  void whileFollowing() throws IOException, InterruptedException {
    if (!site.plan.faults()) {
      return;
    }
    if (random.nextInt(3) == 0) {
      etcd.killAll();
    } else {
      etcd.kill(anyHost());
    }
    restart();
    clients.awaitWrites(10);
    if (random.nextInt(3) == 0) {
      members.killAll();
    } else {
      killLeader();
    }
    if (random.nextBoolean()) {
      // The next leader finds that etcd no longer has the revisions that it needs.
      clients.awaitWrites(3);
      clients.compact();
    }
    restart();
  }

  /** Soon kills the members' leader, one of etcd's members, or both, and starts them again. */
  void strike() throws IOException, InterruptedException {
    if (!site.plan.faults()) {
      return;
    }
    pause();
    int sides = random.nextInt(3);
    if (sides != 0) {
      etcd.kill(anyHost());
    }
    if (sides != 1) {
      killLeader();
    }
    restart();
  }

  void perhapsStrike() throws IOException, InterruptedException {
    if (random.nextInt(3) == 0) {
      strike();
    }
  }

  /** Leaves etcd alone, which has been stopped for good. */
  void duringTakeOver() throws IOException, InterruptedException {
    if (site.plan.faults() && random.nextBoolean()) {
      pause();
      killLeader();
      members.startAll();
    }
  }

  /** Prefers short times, because most steps of a switch take only milliseconds. */
  void pause() throws InterruptedException {
    Thread.sleep(random.nextInt(100 << random.nextInt(5)));
  }

  private void restart() throws IOException, InterruptedException {
    pause();
    etcd.startAll();
    members.startAll();
  }

  private void killLeader() throws IOException {
    NodeStatus leader = members.leader();
    site.journal.note("the leader reports " + leader.standby().flatMap(StandbyStatus::copying));
    members.kill(leader.member().name());
  }

  void spareLastHost() {
    spared = 1;
  }

  private String anyHost() {
    return site.hosts.get(random.nextInt(site.hosts.size() - spared));
  }
}
