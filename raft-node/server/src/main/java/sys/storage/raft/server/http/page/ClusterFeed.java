package sys.storage.raft.server.http.page;

import java.util.List;
import java.util.function.Consumer;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.server.http.jetty.NodeHttpClient;
import sys.storage.raft.server.peers.transport.PeerAddresses;

/** A feed of the whole cluster's state, which this member collects from all members. */
public final class ClusterFeed extends Feed<ClusterObservation> {

  private final MemberFeed own;
  private final MemberId self;
  private final PeerAddresses addresses;
  private final NodeHttpClient calls;

  /**
   * Creates the feed.
   *
   * @param own the feed of this member
   * @param calls the HTTP client for the client ports of the other members
   */
  public ClusterFeed(MemberFeed own, MemberId self, PeerAddresses addresses, NodeHttpClient calls) {
    this.own = own;
    this.self = self;
    this.addresses = addresses;
    this.calls = calls;
  }

  @Override
  protected Runnable begin(Consumer<ClusterObservation> taker) {
    var aggregator =
        new ClusterStateAggregator(
            self, new MemberEventStreamClient(addresses, calls, self), taker);
    aggregator.begin(own);
    return aggregator::end;
  }

  @Override
  protected ClusterObservation stateOf(ClusterObservation item) {
    return new ClusterObservation(
        item.atNanos(), item.self(), item.members(), item.silent(), List.of());
  }
}
