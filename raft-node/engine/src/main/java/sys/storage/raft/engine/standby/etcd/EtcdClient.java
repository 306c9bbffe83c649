package sys.storage.raft.engine.standby.etcd;

import java.io.IOException;
import java.io.InputStream;
import java.io.Serial;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import sys.storage.raft.engine.standby.PrimaryClient;
import sys.storage.raft.etcd.api.AlarmMember;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.Permission;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeResponse;

/**
 * The calls that a member makes to an etcd cluster. Thread-safe.
 *
 * <p>Each call blocks, tries all endpoints before it fails, and may be repeated. It sees everything
 * that etcd committed before it began, even if the member that answers lags behind. It throws
 * {@link PrimaryClient.Refused} if etcd answers but does not serve it, or if the answer comes from
 * another cluster than that of the latest {@link #head()}.
 */
public interface EtcdClient {
  /** How long the leader waits for the answer to a {@link #probe}. */
  Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

  /** Thrown when etcd no longer has the revision that a read or a watch needs. */
  final class Compacted extends IOException {
    @Serial private static final long serialVersionUID = 1;

    public Compacted(String message) {
      super(message);
    }
  }

  /** Thrown when an answer, or one revision of a watch, exceeds the memory set aside for it. */
  final class TooLarge extends IOException {
    @Serial private static final long serialVersionUID = 1;

    public TooLarge(String message) {
      super(message);
    }
  }

  /** The configured endpoints, as URLs. */
  List<String> endpoints();

  /** Reads the cluster's ID and its current revision. */
  Head head() throws IOException, InterruptedException;

  /** Returns a client that calls only this URL. It is valid until {@link #hangUp}. */
  EtcdClient at(String url);

  /** Closes the connections that {@link #at} and {@link #probe} have left open. */
  void hangUp();

  /** Lists etcd's members, including learners. */
  List<Member> members() throws IOException, InterruptedException;

  /**
   * Asks a member about itself. Unlike other calls, it does not wait for that member to catch up.
   */
  MemberStatus status() throws IOException, InterruptedException;

  /** Reads how far etcd's Raft log has come. */
  LogPosition logPosition() throws IOException, InterruptedException;

  /**
   * Sends a write that can have no effect, and returns whether the alarm CORRUPT has stopped it.
   */
  boolean refusesWrites() throws IOException, InterruptedException;

  /** Starts receiving a snapshot. The transfer has no time limit as long as bytes arrive. */
  Snapshot snapshot() throws IOException, InterruptedException;

  /** Starts watching all keys, from and including {@code revision}. */
  Watch watch(long revision) throws IOException, InterruptedException;

  /**
   * Reads one page of keys. A page that is too large for memory has fewer keys than the request's
   * limit, so only {@code more} tells whether keys remain.
   *
   * @throws Compacted if etcd no longer has the request's revision
   */
  RangeResponse range(RangeRequest request) throws IOException, InterruptedException;

  /** The IDs of all leases, including those that have expired but are not revoked yet. */
  Set<Long> leaseIds() throws IOException, InterruptedException;

  /** Looks leases up in parallel. The result omits those that no longer exist. */
  List<Lease> leases(Collection<Long> ids) throws IOException, InterruptedException;

  /** Reads the state of authentication, in a time that does not depend on the number of users. */
  AuthState authState() throws IOException, InterruptedException;

  /** Reads all users and roles, with one call for each. Only a snapshot has their passwords. */
  Users users() throws IOException, InterruptedException;

  /** The active alarms of all types. */
  List<AlarmMember> alarms() throws IOException, InterruptedException;

  /** Raises the alarm CORRUPT, which stops all writes. No member needs to have this ID. */
  void raiseAlarm(long memberId) throws IOException, InterruptedException;

  /** Ends the alarm CORRUPT that has this ID, if it is active. */
  void disarm(long memberId) throws IOException, InterruptedException;

  /**
   * Finds out who answers at each URL, in parallel and over new connections. An etcd member answers
   * even if it has no leader. The last connection that etcd has answered at a URL stays open.
   *
   * @return one result for each URL, in the same order
   */
  List<Probe> probe(List<String> urls, Duration timeout) throws InterruptedException;

  /** Which cluster answers, and its latest revision. */
  record Head(long clusterId, long revision) {}

  /** A member of etcd. One that has never started has no URLs. */
  record Member(long id, List<String> clientUrls) {}

  /**
   * What a member says about itself.
   *
   * @param storage the release that all members have reached; unknown before 3.6
   * @param roomBytes the room below its quota; absent if it does not show the quota
   * @param proxied whether the answer came through etcd's gRPC proxy
   * @param hasV2Keys whether its v2 API lists keys, or refuses to list them
   */
  record MemberStatus(
      long id,
      EtcdRelease release,
      EtcdRelease storage,
      OptionalLong roomBytes,
      boolean proxied,
      boolean hasV2Keys) {}

  /** A member's term, and the last entries that it has applied and knows to be committed. */
  record LogPosition(long term, long appliedIndex, long commitIndex) {}

  /**
   * The contents of a file as {@code etcdctl snapshot save} writes it.
   *
   * @param bytes the length of {@code body}, including the checksum at its end
   * @param body fails instead of ending early, but does not verify the checksum
   */
  record Snapshot(long bytes, InputStream body) implements AutoCloseable {
    @Override
    public void close() throws IOException {
      body.close();
    }
  }

  /** A stream of revisions, for one thread. After an exception, close it and start another. */
  interface Watch extends AutoCloseable {
    /**
     * Returns the next revisions in ascending order, or none if none is complete within {@code
     * wait}. The list ends with the revision that takes it beyond about 1 MiB.
     *
     * @throws Compacted if etcd no longer has the next revision
     * @throws TooLarge if the next revision can only be copied as part of a snapshot
     */
    List<Revision> next(Duration wait) throws IOException, InterruptedException;

    @Override
    void close();
  }

  /** All events of one revision, in etcd's order and without previous values. */
  record Revision(long number, List<Event> events) {}

  /** A lease. Its remaining time is zero or negative once it has expired. */
  record Lease(long id, long grantedSeconds, long remainingSeconds) {}

  /**
   * The state of authentication.
   *
   * @param revision rises with each change of a user, a password or a role. It is absent only for
   *     an etcd 3.4 whose metrics cannot be read
   */
  record AuthState(boolean enabled, OptionalLong revision) {}

  /** The roles of each user, and the permissions of each role in etcd's order. */
  record Users(
      SortedMap<String, SortedSet<String>> users, SortedMap<String, List<Permission>> roles) {}

  /**
   * What happened at one URL.
   *
   * @param clusterId present if the answer named its cluster
   * @param detail the outcome in words, for a status message
   */
  record Probe(String url, Outcome outcome, OptionalLong clusterId, String detail) {
    /**
     * Whether the answer may come from this etcd. An advertised URL such as localhost may lead to
     * an unrelated one.
     */
    boolean mayBe(long cluster) {
      return outcome == Outcome.ANSWERED && clusterId.orElse(cluster) == cluster;
    }

    /** The kinds of results. */
    public enum Outcome {
      /** A server answered, if only with an error. Without a cluster ID, it may be any etcd. */
      ANSWERED,
      /** The host refuses new connections, but etcd has not closed the one of an earlier probe. */
      STILL_CONNECTED,
      /** A member of a RaftCluster answered, so the address no longer leads to etcd. */
      REPLACED,
      /** The host refused the connection, so nothing listens there. */
      REFUSED,
      /** Nothing answered in time, or the host was not found. etcd may still be running. */
      TIMED_OUT
    }
  }
}
