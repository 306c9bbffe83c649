package sys.storage.raft.node.admin;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.Optional;
import sys.storage.raft.client.Problem;
import sys.storage.raft.node.backup.member.ArchiveSource;
import sys.storage.raft.node.backup.member.LogPage;
import sys.storage.raft.node.http.ProblemException;
import sys.storage.raft.node.http.RequestBodyReader;
import sys.storage.raft.node.member.RaftMember;
import sys.storage.raft.node.member.RaftNode;
import sys.storage.raft.node.store.Store;

/**
 * Serves committed log entries to the log archiver, which polls for them. The member does not delay
 * log compaction for the archiver, so an archiver that lags can miss entries.
 */
public final class LogRoutes {

  private static final String ARCHIVED_UNTIL = "archivedUntil";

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
    long after = AdminErrorMapper.number(ctx, "after");
    RaftMember member =
        node.member()
            .orElseThrow(
                () ->
                    ProblemException.conflict(
                        Problem.BLANK_NODE, node.self().name() + " is blank: it has no log"));
    Optional.ofNullable(ctx.queryParam(ARCHIVED_UNTIL))
        .ifPresent(text -> source.archivedUntil(AdminErrorMapper.number(ARCHIVED_UNTIL, text)));
    LogPage page =
        source
            .read(member, after, store.isCurrent())
            .orElseThrow(
                () ->
                    ProblemException.compacted(
                        "the entry after %d was compacted: continue from a new backup"
                            .formatted(after)));
    ctx.contentType(RequestBodyReader.BYTES).result(page.encode());
  }
}
