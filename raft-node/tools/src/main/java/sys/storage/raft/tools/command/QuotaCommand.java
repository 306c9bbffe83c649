package sys.storage.raft.tools.command;

import com.google.common.base.Preconditions;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.client.admin.QuotaStatus;
import sys.storage.raft.client.settings.Sizes;
import sys.storage.raft.engine.state.command.KeyText;
import sys.storage.raft.engine.state.keyspace.quota.Quota;
import sys.storage.raft.etcd.api.InspectionGrpc;
import sys.storage.raft.etcd.api.ListQuotasRequest;
import sys.storage.raft.etcd.api.LocateRequest;
import sys.storage.raft.etcd.api.QuotaGrpc;
import sys.storage.raft.etcd.api.SetQuotaRequest;
import sys.storage.raft.etcdlink.StoreCalls;

/** The command {@code raft-node quota}. */
@Command(
    name = "quota",
    description =
        "Lists the quotas, or limits the keys and bytes below a prefix. New limits replace both old ones.",
    exitCodeList = {
      "0:the quotas were listed or changed",
      "1:the call failed, or there is no such quota to remove",
      "2:invalid arguments"
    })
final class QuotaCommand extends InspectionCommand {
  @Parameters(
      paramLabel = "PREFIX",
      arity = "0..1",
      description = "The prefix to change or to look below.")
  private String prefix = "";

  @Option(names = "--keys", paramLabel = "NUMBER", description = "Allow at most this many keys.")
  private Optional<Long> keys = Optional.empty();

  @Option(
      names = "--bytes",
      paramLabel = "SIZE",
      description = "Allow keys and values of at most this size together, such as 100Mi or 2G.")
  private Optional<String> bytes = Optional.empty();

  @Option(names = "--remove", description = "Remove the quota. The keys stay.")
  private boolean remove;

  @Override
  int run(PrimaryAccess members, Listing listing) throws IOException, InterruptedException {
    Optional<SetQuotaRequest> change = change();
    try (var store = new StoreCalls(members)) {
      if (change.isPresent()) {
        apply(change.get(), store, listing);
      }
      if (remove) {
        listing.note("The quota is removed.");
      } else {
        print(list(store, listing), listing);
      }
      return 0;
    }
  }

  private Optional<SetQuotaRequest> change() {
    ByteString key = KeyText.parse(prefix);
    boolean limits = keys.isPresent() || bytes.isPresent();
    if (!limits && !remove) {
      return Optional.empty();
    }
    Preconditions.checkArgument(limits != remove, "--remove takes neither --keys nor --bytes");
    Preconditions.checkArgument(
        !key.isEmpty() && key.size() <= Quota.MAX_PREFIX_BYTES,
        "name a prefix of 1 to %s bytes",
        Quota.MAX_PREFIX_BYTES);
    Optional<Long> size = bytes.map(QuotaCommand::parseSize);
    Preconditions.checkArgument(
        keys.orElse(1L) > 0,
        "a limit must be at least 1: for no limit, leave its flag out, or pass --remove");
    return Optional.of(
        SetQuotaRequest.newBuilder()
            .setPrefix(key)
            .setMaxKeys(keys.orElse(0L))
            .setMaxBytes(size.orElse(0L))
            .build());
  }

  private static long parseSize(String text) {
    return Sizes.ofQuota(text)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "--bytes: '%s' is no size such as 100Mi or 2G; for no limit, leave the flag out"
                    .formatted(text)));
  }

  private void apply(SetQuotaRequest change, StoreCalls store, Listing listing)
      throws IOException, InterruptedException {
    String name = KeyText.of(change.getPrefix());
    Optional<QuotaStatus> old =
        list(store, listing).stream().filter(it -> it.prefix().equals(name)).findAny();
    if (remove && old.isEmpty()) {
      throw new IOException(
          "'%s' has no quota: raft-node quota lists those that exist".formatted(name));
    }
    listing.working("Changing the quota");
    var _ = store.call(QuotaGrpc.getSetQuotaMethod(), change);
    old.filter(_ -> !remove).flatMap(it -> dropped(it, change)).ifPresent(listing::note);
    old.map(QuotaStatus::user)
        .filter(user -> !user.isEmpty())
        .ifPresent(user ->
            listing.note(
                "This quota comes from the RaftUser %s. Edit that resource, or the operator will undo the change."
                    .formatted(user)));
  }

  private static Optional<String> dropped(QuotaStatus old, SetQuotaRequest change) {
    String text =
        "The limit on %1$s is removed. To keep it, repeat the command with --%1$s %2$d as well.";
    if (old.maxKeys() > 0 && change.getMaxKeys() == 0) {
      return Optional.of(text.formatted("keys", old.maxKeys()));
    }
    return old.maxBytes() > 0 && change.getMaxBytes() == 0
        ? Optional.of(text.formatted("bytes", old.maxBytes()))
        : Optional.empty();
  }

  private List<QuotaStatus> list(StoreCalls store, Listing listing)
      throws IOException, InterruptedException {
    if (!store
        .call(InspectionGrpc.getLocateMethod(), LocateRequest.getDefaultInstance())
        .getCurrent()) {
      listing.note("The member lags or has no leader, so recent changes may be missing.");
    }
    ByteString answer =
        store
            .call(QuotaGrpc.getListQuotasMethod(), ListQuotasRequest.getDefaultInstance())
            .getJson();
    return Stream.of(Json.read(answer.toByteArray(), QuotaStatus[].class))
        .filter(it -> KeyText.parse(it.prefix()).startsWith(KeyText.parse(prefix)))
        .toList();
  }

  private void print(List<QuotaStatus> quotas, Listing listing) throws IOException {
    if (json) {
      for (QuotaStatus quota : quotas) {
        listing.line(Json.MAPPER.writeValueAsString(quota));
      }
    } else if (quotas.isEmpty()) {
      listing.note("No quota was found. To set one, name a prefix, and pass --keys or --bytes.");
    } else {
      UsageTable.print(quotas, spec.commandLine().getOut());
    }
  }
}
