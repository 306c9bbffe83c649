package sys.storage.raftcluster.operator.process.watch;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import io.javaoperatorsdk.operator.api.config.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.config.Informable;
import io.javaoperatorsdk.operator.api.config.informer.InformerConfiguration;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.function.Supplier;

/** Makes the SDK's informers list in pages, and put their objects into the operator's stores. */
public final class Informers {

  /** A whole list with its managed fields would need several times the memory of the cache. */
  public static final long PAGE = 100;

  private Informers() {}

  @SuppressWarnings("unchecked") // A class literal has no type arguments.
  public static <T extends HasMetadata> ControllerConfiguration<T> storing(
      ControllerConfiguration<T> configuration, Supplier<ItemStore<T>> stores) {
    return storing(ControllerConfiguration.class, configuration, stores);
  }

  @SuppressWarnings("unchecked") // A class literal has no type arguments.
  public static <T extends HasMetadata> InformerEventSourceConfiguration<T> storing(
      InformerEventSourceConfiguration<T> configuration, Supplier<ItemStore<T>> stores) {
    return storing(InformerEventSourceConfiguration.class, configuration, stores);
  }

  /**
   * The SDK runs one informer for each watched namespace, but its setting takes only one store.
   * Informers that share a store delete each other's objects whenever one of them lists. This
   * configuration therefore answers with a new store each time that it is asked.
   */
  private static <T extends HasMetadata, C> C storing(
      Class<C> type, Informable<T> configuration, Supplier<ItemStore<T>> stores) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> {
              if (method.getName().equals("getInformerConfig")) {
                return InformerConfiguration.builder(configuration.getInformerConfig())
                    .withItemStore(stores.get())
                    .withInformerListLimit(PAGE)
                    .build();
              }
              try {
                return method.invoke(configuration, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            }));
  }
}
