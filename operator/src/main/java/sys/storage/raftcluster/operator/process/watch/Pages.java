package sys.storage.raftcluster.operator.process.watch;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.dsl.Listable;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists objects page by page, so that only those that the caller keeps take memory. */
public final class Pages {

  private Pages() {}

  public static <T extends HasMetadata, L extends KubernetesResourceList<T>> Stream<T> of(
      Listable<L> objects) {
    return Stream.iterate(page(objects, null), Objects::nonNull, page -> next(objects, page))
        .flatMap(page -> page.getItems().stream());
  }

  private static <L extends KubernetesResourceList<?>> @Nullable L next(
      Listable<L> objects, L page) {
    String token = page.getMetadata().getContinue();
    return token == null || token.isEmpty() ? null : page(objects, token);
  }

  private static <L> L page(Listable<L> objects, @Nullable String token) {
    return objects.list(
        new ListOptionsBuilder().withLimit(Informers.PAGE).withContinue(token).build());
  }
}
