package sys.storage.raft.server.http.page;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sys.storage.raft.client.ConfigurationView;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame.Claim;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame.Content;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame.LogEntry;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame.Part;
import sys.storage.raft.server.http.Viewer;

/**
 * Builds a {@link ClusterDisplayFrame} from the members' reports. A leader's followers are taken
 * from the leader's own report, because the leader counts its majority from the same information.
 */
final class ClusterFrameBuilder {

  /** Matches the ordinal at the end of a pod name. */
  private static final Pattern NUMBERED = Pattern.compile(".*?(\\d{1,4})");

  private final ClusterObservation sight;
  private final Predicate<Optional<ByteString>> mayRead;
  private final Map<String, Integer> numbers;

  /**
   * This member's own state. While authentication is enabled, other members omit the keys from the
   * log entries that they report, so the keys are looked up in this member's log.
   */
  private final MemberObservation self;

  private boolean keysHidden;

  ClusterFrameBuilder(ClusterObservation sight, Predicate<Optional<ByteString>> mayRead) {
    this.sight = sight;
    this.mayRead = mayRead;
    this.numbers = numbers(names());
    this.self =
        Objects.requireNonNull(sight.members().get(sight.self()), "a sight without who has it");
  }

  private SortedSet<String> names() {
    var names = new TreeSet<>(sight.members().keySet());
    names.addAll(sight.silent());
    for (MemberObservation member : sight.members().values()) {
      member.status().configuration().configuration().members().stream()
          .map(MemberId::name)
          .forEach(names::add);
      member.log().stream()
          .flatMap(entry -> entry.line().configuration().stream())
          .flatMap(ClusterFrameBuilder::named)
          .map(Member::name)
          .forEach(names::add);
    }
    return names;
  }

  private static Stream<Member> named(ConfigurationView configuration) {
    return Stream.of(
            configuration.voters(),
            configuration.outgoing(),
            configuration.learners(),
            configuration.learnersNext())
        .flatMap(List::stream);
  }

  /**
   * Numbers the members by the ordinals in their names. If any ordinal is missing or duplicated,
   * numbers all members in name order instead.
   */
  private static Map<String, Integer> numbers(SortedSet<String> names) {
    var ends = new TreeMap<String, Integer>();
    for (String name : names) {
      Matcher numbered = NUMBERED.matcher(name);
      if (numbered.matches()) {
        ends.put(name, Integer.valueOf(numbered.group(1)));
      }
    }
    if (ends.size() < names.size() || new HashSet<>(ends.values()).size() < names.size()) {
      names.forEach(name -> ends.put(name, names.headSet(name).size()));
    }
    return ends;
  }

  private int number(MemberId member) {
    return numbers.getOrDefault(member.name(), 0);
  }

  ClusterObservation.Shown shown(Viewer viewer) {
    List<ClusterDisplayFrame.Member> members =
        presentNames().stream()
            .map(this::member)
            .sorted(Comparator.comparingInt(ClusterDisplayFrame.Member::number))
            .toList();
    List<Claim> claims = claims();
    List<SortedSet<Integer>> sides =
        claims.size() > 1
            ? claims.stream().map(ClusterFrameBuilder::agreeing).toList()
            : List.of(
                new TreeSet<>(members.stream().map(ClusterDisplayFrame.Member::number).toList()));
    return new ClusterObservation.Shown(
        sight.self(),
        self.status().mode(),
        numbers.entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getValue, Map.Entry::getKey)),
        viewer,
        keysHidden,
        sight.notices(),
        new ClusterDisplayFrame(sight.atNanos(), members.size(), members, sides, claims));
  }

  /** Returns the members' names. Omits former members that appear only in old entries. */
  private Set<String> presentNames() {
    Set<String> present = new HashSet<>(sight.members().keySet());
    sight.members().values().stream()
        .flatMap(it -> it.status().configuration().configuration().members().stream())
        .map(MemberId::name)
        .forEach(present::add);
    return present;
  }

  private static SortedSet<Integer> agreeing(Claim claim) {
    var all = new TreeSet<Integer>();
    claim.majorities().forEach(majority -> all.addAll(majority.agree()));
    return all;
  }

  private ClusterDisplayFrame.Member member(String name) {
    int number = Objects.requireNonNull(numbers.get(name));
    boolean silent = sight.silent().contains(name);
    MemberObservation member = sight.members().get(name);
    if (member == null) {
      return new ClusterDisplayFrame.Member(
          number, silent ? Part.SILENT : Part.UNKNOWN, 0, 0, List.of());
    }
    NodeStatus status = member.status();
    return new ClusterDisplayFrame.Member(
        number,
        silent ? Part.SILENT : part(status),
        status.term(),
        status.commitIndex(),
        member.log().stream().map(this::entry).toList());
  }

  private static Part part(NodeStatus status) {
    return switch (status.role()) {
      case NodeStatus.LEADER -> Part.LEADER;
      case "candidate", "pre-candidate" -> Part.CANDIDATE;
      case "learner" -> Part.LEARNER;
      case NodeStatus.REMOVED, NodeStatus.FENCED -> Part.REMOVED;
      case NodeStatus.BLANK, NodeStatus.COPY -> Part.BLANK;
      default -> Part.FOLLOWER;
    };
  }

  private LogEntry entry(KeyScopedEntrySummary entry) {
    KeyScopedEntrySummary known = known(entry);
    LogEntrySummary line = known.shown(mayRead);
    keysHidden |= known.key().isPresent() && line.key().isEmpty();
    Content content =
        switch (line.kind()) {
          case "blank", "feature-level" -> new Content.Blank();
          case "configuration" ->
              line.configuration()
                  .<Content>map(it -> Content.Voters.of(it.configuration(), this::number))
                  .orElseGet(Content.Blank::new);
          default -> new Content.Command(line.kind(), line.key(), line.value());
        };
    return new LogEntry(line.index(), line.term(), content);
  }

  /**
   * Returns this member's own copy of the entry, which includes the key, if there is one. Entries
   * with the same index and term are identical (section 5.3 of the Raft paper).
   */
  private KeyScopedEntrySummary known(KeyScopedEntrySummary entry) {
    return entry.key().isPresent()
        ? entry
        : self.log().stream()
            .filter(it ->
                it.line().index() == entry.line().index()
                    && it.line().term() == entry.line().term())
            .findFirst()
            .orElse(entry);
  }

  /**
   * Returns one {@link Claim} per leader. If some voters have no leader, adds one for the voter
   * among them that has the most up-to-date log.
   */
  private List<Claim> claims() {
    List<NodeStatus> present =
        sight.members().entrySet().stream()
            .filter(it -> !sight.silent().contains(it.getKey()))
            .map(it -> it.getValue().status())
            .toList();
    var claims = new ArrayList<Claim>();
    var counted = new HashSet<MemberId>();
    // Newest term first: a stale leader must not count members that follow a newer leader.
    present.stream()
        .filter(NodeStatus::isLeader)
        .sorted(Comparator.comparingLong(NodeStatus::term).reversed())
        .forEach(leader -> {
          Set<MemberId> followers = followers(leader);
          followers.removeAll(counted);
          counted.addAll(followers);
          claims.add(claim(leader, true, followers));
        });
    Set<MemberId> alone =
        present.stream()
            .filter(it -> it.leader().isEmpty() && !it.isLeader())
            .filter(it -> it.configuration().configuration().isVoter(it.member().id()))
            .map(it -> it.member().id())
            .filter(it -> !counted.contains(it))
            .collect(Collectors.toSet());
    present.stream()
        .filter(it -> alone.contains(it.member().id()))
        .max(
            Comparator.comparingLong(NodeStatus::lastTerm).thenComparingLong(NodeStatus::lastIndex))
        .ifPresent(newest -> claims.add(claim(newest, false, alone)));
    claims.sort(Comparator.comparingInt(Claim::member));
    return claims;
  }

  private Claim claim(NodeStatus by, boolean leads, Set<MemberId> agree) {
    return Claim.of(
        by.member().id(),
        leads,
        by.term(),
        by.configuration().configuration(),
        agree,
        this::number);
  }

  private Set<MemberId> followers(NodeStatus leader) {
    var followers = new HashSet<MemberId>();
    followers.add(leader.member().id());
    leader.peers().stream()
        .filter(peer ->
            sight.silent().contains(peer.member().name())
                ? MemberObservation.isHeard(peer)
                : peer.active())
        .map(peer -> peer.member().id())
        .filter(peer -> !hasLeft(peer, leader.term()))
        .forEach(followers::add);
    return followers;
  }

  private boolean hasLeft(MemberId member, long term) {
    return !sight.silent().contains(member.name())
        && Optional.ofNullable(sight.members().get(member.name()))
            .map(it -> it.status().term() > term)
            .orElse(false);
  }
}
