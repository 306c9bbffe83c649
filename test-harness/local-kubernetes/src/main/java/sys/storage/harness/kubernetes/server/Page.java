package sys.storage.harness.kubernetes.server;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import sys.storage.harness.kubernetes.api.ApiError;
import sys.storage.harness.kubernetes.api.store.ObjectKey;
import sys.storage.harness.kubernetes.api.store.ObjectStore;
import sys.storage.harness.kubernetes.json.Meta;

/**
 * A part of a list. Unlike a real API server's, a later page shows objects as they are now. It has
 * the first page's revision, so a watch from there still misses no change.
 *
 * @param next the token that continues the list
 */
record Page(List<ObjectNode> documents, long revision, Optional<String> next) {

  /**
   * Cuts a page out of a whole list.
   *
   * @param limit 0 for no limit
   */
  static Page of(ObjectStore.Listing whole, long limit, Optional<String> token) {
    List<String> after = List.of(token.orElse("").split("/", -1));
    boolean continues = after.size() == 3 && after.getFirst().matches("[0-9]{1,18}");
    if (!continues && !token.orElse("").isEmpty()) {
      throw ApiError.badRequest("continue key is not valid");
    }
    long revision = continues ? Long.parseLong(after.getFirst()) : whole.revision();
    var last =
        continues ? new ObjectKey("", after.get(1), after.get(2)) : new ObjectKey("", "", "");
    List<ObjectNode> rest =
        whole.documents().stream().dropWhile(it -> key(it).compareTo(last) <= 0).toList();
    if (limit <= 0 || rest.size() <= limit) {
      return new Page(rest, revision, Optional.empty());
    }
    List<ObjectNode> page = rest.subList(0, (int) limit);
    ObjectKey end = key(page.getLast());
    return new Page(
        page, revision, Optional.of("%d/%s/%s".formatted(revision, end.namespace(), end.name())));
  }

  private static ObjectKey key(ObjectNode document) {
    return new ObjectKey("", Meta.namespace(document), Meta.name(document));
  }
}
