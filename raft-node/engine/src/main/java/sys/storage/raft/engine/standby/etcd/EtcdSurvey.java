package sys.storage.raft.engine.standby.etcd;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.engine.state.standby.lineage.EtcdFindings;

/**
 * The statuses of etcd's members, read at the endpoints and at the URLs that they advertise.
 *
 * @param members empty if an endpoint is a proxy, which hides them
 * @param answers by URL
 */
record EtcdSurvey(
    List<String> endpoints,
    List<EtcdClient.Member> members,
    Map<String, EtcdClient.MemberStatus> answers) {
  private static final Logger log = LoggerFactory.getLogger(EtcdSurvey.class);

  /** Such a URL leads elsewhere from the host of the next leader, unless all run on one host. */
  private static final Predicate<String> LOOPBACK =
      Pattern.compile("://(localhost|127[.\\d]+|0\\.0\\.0\\.0|\\[::1?])(:|/|$)").asPredicate();

  static EtcdSurvey take(EtcdClient etcd, long clusterId) throws IOException, InterruptedException {
    try {
      List<String> endpoints = etcd.endpoints();
      var answers = new LinkedHashMap<>(ask(etcd, clusterId, endpoints));
      if (answers.values().stream().anyMatch(EtcdClient.MemberStatus::proxied)) {
        return new EtcdSurvey(endpoints, List.of(), answers);
      }
      List<EtcdClient.Member> members = etcd.members();
      // The credentials must not travel in plain text if the user has named only encrypted
      // endpoints.
      boolean mayBePlain = !endpoints.stream().allMatch(EtcdSurvey::isEncrypted);
      answers.putAll(
          ask(
              etcd,
              clusterId,
              urls(members).stream()
                  .filter(url -> !endpoints.contains(url) && (mayBePlain || isEncrypted(url)))
                  .toList()));
      return new EtcdSurvey(endpoints, members, answers);
    } finally {
      etcd.hangUp();
    }
  }

  private static boolean isEncrypted(String url) {
    return url.startsWith("https:");
  }

  /**
   * Probes first, so that silent URLs time out together, and an unrelated etcd gets no credentials.
   */
  private static Map<String, EtcdClient.MemberStatus> ask(
      EtcdClient etcd, long clusterId, List<String> urls) throws InterruptedException {
    var answers = new LinkedHashMap<String, EtcdClient.MemberStatus>();
    for (EtcdClient.Probe probe : etcd.probe(urls, EtcdClient.PROBE_TIMEOUT)) {
      try {
        if (probe.mayBe(clusterId)) {
          answers.put(probe.url(), etcd.at(probe.url()).status());
        }
      } catch (IOException e) {
        log.debug("a member of etcd gives no status: {}", e.getMessage());
      }
    }
    return answers;
  }

  static List<String> urls(List<EtcdClient.Member> members) {
    return members.stream().flatMap(it -> it.clientUrls().stream()).distinct().sorted().toList();
  }

  List<String> proxies() {
    return answers.entrySet().stream()
        .filter(it -> it.getValue().proxied())
        .map(Map.Entry::getKey)
        .toList();
  }

  Optional<EtcdClient.MemberStatus> statusOf(EtcdClient.Member member) {
    return answers.values().stream().filter(it -> it.id() == member.id()).findFirst();
  }

  /** Whether a member, including a silent one, may obey only the latest alarm. */
  boolean mayObeyOnlyLatestAlarm() {
    return members.stream()
        .anyMatch(member ->
            statusOf(member)
                .map(it -> it.release().obeysOnlyLatestAlarm())
                .orElseGet(() ->
                    answers.values().stream().allMatch(it -> it.storage().obeysOnlyLatestAlarm())));
  }

  /**
   * See {@link EtcdFindings.Addresses}. A silent member keeps the address at which it answered
   * earlier.
   */
  Optional<String> addressOf(EtcdClient.Member member, EtcdFindings.Addresses earlier) {
    return member.clientUrls().stream()
        .filter(url -> !LOOPBACK.test(url) || endpoints.stream().allMatch(LOOPBACK))
        .filter(url -> members.stream().filter(it -> it.clientUrls().contains(url)).count() == 1)
        .filter(url ->
            Optional.ofNullable(answers.get(url))
                .map(it -> it.id() == member.id())
                .orElseGet(() -> statusOf(member).isEmpty() && earlier.urls().contains(url)))
        .findFirst();
  }

  EtcdFindings.Addresses addresses(EtcdFindings.Addresses earlier) {
    List<String> urls =
        members.stream().flatMap(it -> addressOf(it, earlier).stream()).sorted().toList();
    return new EtcdFindings.Addresses(urls, !urls.isEmpty() && urls.size() == members.size());
  }
}
