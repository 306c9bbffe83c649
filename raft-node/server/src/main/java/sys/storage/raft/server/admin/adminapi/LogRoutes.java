package sys.storage.raft.server.admin.adminapi;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import sys.storage.raft.client.Problem;
import sys.storage.raft.engine.admin.export.ArchiveSource;
import sys.storage.raft.engine.admin.export.ArchiverProgress;
import sys.storage.raft.engine.admin.export.LogAnswer;
import sys.storage.raft.engine.admin.export.LogMark;
import sys.storage.raft.engine.admin.export.LogPage;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.server.http.RequestBodyReader;

/**
 * Serves committed log entries to the log archiver, which polls for them. The member does not delay
 * log compaction for the archiver, so an archiver that lags can miss entries.
 */
public final class LogRoutes {

  private static final int MAX_ARCHIVER_LENGTH = 128;

  private final RaftNode node;
  private final Store store;
  private final ArchiveSource source;

  public LogRoutes(RaftNode node, Store store, ArchiveSource source) {
    this.node = node;
    this.store = store;
    this.source = source;
  }

  void addTo(RoutesConfig routes) {
    routes.get("/admin/log/{after}", this::entries);
  }

  private void entries(Context ctx) throws InterruptedException {
    long after = AdminParameters.number(ctx, "after");
    RaftMember member =
        node.member()
            .orElseThrow(() ->
                ProblemException.conflict(
                    Problem.BLANK_NODE, node.self().name() + " is blank: it has no log"));
    progress(ctx).ifPresent(source::reported);
    Optional<LogMark> expected =
        number(ctx, "term")
            .flatMap(term -> number(ctx, "logTime").map(time -> new LogMark(after, term, time)));
    switch (source.read(member, after, expected, store.isCurrent())) {
      case LogPage page -> ctx.contentType(RequestBodyReader.BYTES).result(page.encode());
      case LogAnswer.Refusal.COMPACTED ->
          throw ProblemException.compacted(
              "the entry after %d was compacted: continue from a new backup".formatted(after));
      case LogAnswer.Refusal.OTHER_HISTORY ->
          throw ProblemException.conflict(
              Problem.WRONG_CLUSTER,
              "the cluster's log does not have the caller's entry %d: continue from a new backup"
                  .formatted(after));
    }
  }

  private static Optional<ArchiverProgress> progress(Context ctx) {
    String archiver = Objects.requireNonNullElse(ctx.queryParam("archiver"), "");
    if (archiver.length() > MAX_ARCHIVER_LENGTH) {
      throw ProblemException.badRequest(
          "archiver has %d characters, but the limit is %d"
              .formatted(archiver.length(), MAX_ARCHIVER_LENGTH));
    }
    return number(ctx, "archivedUntil")
        .filter(until -> until > 0)
        .map(until -> {
          long delay =
              number(ctx, "delayMillis").orElseGet(() -> System.currentTimeMillis() - until);
          return new ArchiverProgress(
              archiver,
              Instant.ofEpochMilli(until),
              Duration.ofMillis(Math.clamp(delay, 0, Long.MAX_VALUE / 2)),
              Optional.ofNullable(ctx.queryParam("missingKey"))
                  .filter(it -> it.matches("age1[0-9a-z]{8}")));
        });
  }

  private static Optional<Long> number(Context ctx, String name) {
    return Optional.ofNullable(ctx.queryParam(name))
        .map(text -> AdminParameters.number(name, text));
  }
}
