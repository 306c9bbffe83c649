package sys.storage.raft.server.clients.entrance;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EntranceTest {

  private static final OtherSites SITES = new OtherSites(Set.of("kv1.example.com"), false);
  private static final InetSocketAddress LOOPBACK = at("127.0.0.1");

  private static InetSocketAddress at(String address) {
    return new InetSocketAddress(InetAddress.ofLiteral(address), 1);
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, 127.0.0.1, true",
    "::1, ::1, true",
    "127.0.0.6, 10.244.0.7, false",
    "127.0.0.6, 127.0.0.1, false",
    "10.244.0.7, 10.244.0.7, false",
    "10.244.0.8, 127.0.0.1, false"
  })
  void onlyBothEndsOnOneLoopbackAddressAreTrusted(String client, String server, boolean trusted) {
    var entrance = new Entrance("0.0.0.0", SITES, true, "");

    assertThat(entrance.trusts(at(client), at(server))).isEqualTo(trusted);
    assertThat(entrance.withoutTrust().trusts(at(client), at(server))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "localhost:8080, , , , true",
    "localhost:8080, http://localhost:8080, , , true",
    "localhost:8080, http://localhost:3000, , , false",
    "localhost:8080, http://evil.example, , , false",
    "localhost:8080, http://evil-localhost:8080, , , false",
    "localhost:8080, null, , , false",
    "localhost:8080, , cross-site, script, false",
    "localhost:8080, , same-site, iframe, false",
    "localhost:8080, http://evil.example, cross-site, document, false",
    "localhost:8080, , cross-site, document, true",
    "localhost:8080, https://proxy.example, same-origin, empty, true",
    "localhost.:8080, , , , true",
    "127.0.0.1:8080, , , , true",
    "[::1]:8080, , , , true",
    "KV1.example.com:8080, , , , true",
    "demo-client.default.svc.cluster.local:8080, , , , true",
    "host.docker.internal, , , , true",
    "evil.example:8080, , , , false",
    "evil.example:8080, http://evil.example:8080, , , false",
    "evil.:8080, , , , false",
    "127.0.0.1.evil.example, , , , false",
    "localhost.evil.example, , , , false",
    "kv1.example.com.evil.example, , , , false"
  })
  void aRequestOfAnotherWebsiteIsRefused(
      String host,
      @Nullable String origin,
      @Nullable String site,
      @Nullable String destination,
      boolean served) {
    var headers = new HashMap<String, @Nullable String>();
    headers.put("Host", host);
    headers.put("Origin", origin);
    headers.put("Sec-Fetch-Site", site);
    headers.put("Sec-Fetch-Dest", destination);

    assertThat(
            SITES
                .refusal(name -> Optional.ofNullable(headers.get(name)), LOOPBACK, false)
                .isEmpty())
        .isEqualTo(served);
  }

  @Test
  void theHostCountsOnlyForPlainTextThatMayComeFromLoopback() {
    OtherSites.Headers foreign = name -> Optional.of("lb.example").filter(_ -> name.equals("Host"));

    assertThat(SITES.refusal(foreign, LOOPBACK, true)).isEmpty();
    assertThat(SITES.refusal(foreign, at("10.0.0.7"), false)).isEmpty();
    assertThat(new OtherSites(Set.of(), true).refusal(foreign, at("172.17.0.2"), false))
        .isPresent();
  }

  @Test
  void wrongGuessesTakeTime() {
    long start = System.nanoTime();

    assertThat(Guesses.ofPassword().judge("10.0.0.7", 3, () -> false)).isFalse();
    assertThat(Duration.ofNanos(System.nanoTime() - start))
        .isGreaterThanOrEqualTo(Duration.ofMillis(300));
  }
}
