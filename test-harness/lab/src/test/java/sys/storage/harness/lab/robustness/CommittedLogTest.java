package sys.storage.harness.lab.robustness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.testbed.cluster.StepFailed;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.admin.export.LogAnswer;
import sys.storage.raft.engine.admin.export.LogMark;
import sys.storage.raft.engine.admin.export.LogPage;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LimitedGrantRequest;
import sys.storage.raft.etcd.api.PutRequest;

class CommittedLogTest {

  private static final Entry BLANK = Entry.create(1, 1, 0, Entry.Kind.BLANK, new byte[0]);
  private static final Entry PUT =
      command(
          EtcdCommand.encode(
              EtcdCommand.Kind.PUT,
              PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build()));

  private final CommittedLog log = new CommittedLog();

  @Test
  void eachEntryIsSavedOnceWhicheverMembersHaveIt(@TempDir Path directory) throws IOException {
    log.follow("behind", member(false, BLANK));
    log.follow("leader", member(true, BLANK, PUT));
    log.follow("follower", member(true, BLANK, PUT));

    log.save(directory.resolve("log.jsonl"));

    assertThat(Files.readAllLines(directory.resolve("log.jsonl")))
        .containsExactly(
            "{\"index\":1,\"term\":1}",
            "{\"index\":2,\"term\":1,\"type\":\"PutRequest\",\"request\":\"CgFr\"}");
    assertThat(log.fork()).isEmpty();
  }

  @Test
  void aGrantIsSavedAsItsClientSentIt(@TempDir Path directory) throws IOException {
    var grant = LeaseGrantRequest.newBuilder().setTTL(60).setID(7);
    var limited = LimitedGrantRequest.newBuilder().setGrant(grant).setMostLeases(100).build();
    log.follow(
        "a",
        member(true, BLANK, command(EtcdCommand.encode(EtcdCommand.Kind.LIMITED_GRANT, limited))));

    log.save(directory.resolve("log.jsonl"));

    assertThat(Files.readAllLines(directory.resolve("log.jsonl")))
        .endsWith(
            "{\"index\":2,\"term\":1,\"type\":\"LeaseGrantRequest\",\"request\":\"CDwQBw==\"}");
  }

  @Test
  void onlyAMemberThatTheLeaderHasConfirmedCompletesTheCopy() {
    assertThat(log.follow("silent", _ -> Optional.empty())).isFalse();
    assertThat(log.follow("cut off", member(false, BLANK))).isFalse();
    assertThat(log.follow("leader", member(true, BLANK, PUT))).isTrue();
    assertThat(log.size()).isEqualTo(2);
  }

  @Test
  void aMemberWithAnotherHistoryIsAFork() {
    log.follow("a", member(true, BLANK, PUT));

    assertThat(log.follow("b", _ -> Optional.of(LogAnswer.Refusal.OTHER_HISTORY))).isFalse();

    assertThat(log.fork())
        .contains("the log of b lacks entry 2 of term 1, which another member has committed");
  }

  @Test
  void aCommandOfAnotherApiIsNotLeftOutInSilence(@TempDir Path directory) {
    log.follow("a", member(true, BLANK, command(new byte[] {1, 0})));

    assertThatThrownBy(() -> log.save(directory.resolve("log.jsonl")))
        .isInstanceOf(StepFailed.class)
        .hasMessageContaining("entry 2 is no request of the etcd API");
  }

  private static Entry command(byte[] payload) {
    return Entry.create(2, 1, 0, Entry.Kind.COMMAND, payload);
  }

  /** Returns a member that sends one entry per page. */
  private static CommittedLog.Source member(boolean confirmed, Entry... entries) {
    return last -> {
      long after = last.map(LogMark::index).orElse(0L);
      List<Entry> page = Stream.of(entries).skip(after).limit(1).toList();
      return Optional.of(
          new LogPage(new UUID(0, 1), after + 1 >= entries.length, confirmed, Instant.EPOCH, page));
    };
  }
}
