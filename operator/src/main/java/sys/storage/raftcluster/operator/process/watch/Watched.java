package sys.storage.raftcluster.operator.process.watch;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The objects of one kind, which one controller's informers store here for all controllers.
 *
 * <p>The number of dispensable objects has a limit. Beyond it, the namespace with the most loses
 * them all until the next start, and their readers must ask the API server. Thread-safe.
 */
public final class Watched<T extends HasMetadata> implements Cached<T> {

  private static final Logger LOG = LoggerFactory.getLogger(Watched.class);

  private final Consumer<T> trim;
  private final Function<T, String> clusterOf;
  private final Predicate<T> isDispensable;
  private final int mostDispensable;

  private final Map<String, T> objects = new ConcurrentHashMap<>();
  private final Map<String, Map<String, T>> byCluster = new ConcurrentHashMap<>();
  private final Map<String, T> newest = new ConcurrentHashMap<>();
  private final Map<String, Integer> dispensableIn = new HashMap<>();
  private final Set<String> incomplete = ConcurrentHashMap.newKeySet();
  private final List<Consumer<T>> listeners = new CopyOnWriteArrayList<>();
  private int dispensable;

  /**
   * Creates a cache that keeps every object.
   *
   * @param clusterOf returns the name of the RaftCluster to which an object belongs
   */
  public Watched(Function<T, String> clusterOf) {
    this(Trimming::trim, clusterOf, _ -> false, 0);
  }

  /**
   * Creates a cache that leaves objects out if there are too many.
   *
   * @param trim removes from an object what no reader needs
   */
  public Watched(
      Consumer<T> trim,
      Function<T, String> clusterOf,
      Predicate<T> isDispensable,
      int mostDispensable) {
    this.trim = trim;
    this.clusterOf = clusterOf;
    this.isDispensable = isDispensable;
    this.mostDispensable = mostDispensable;
  }

  @Override
  public Optional<T> get(String namespace, String name) {
    return Optional.ofNullable(objects.get(key(namespace, name)));
  }

  @Override
  public Stream<T> ofCluster(String namespace, String cluster) {
    return byCluster.getOrDefault(key(namespace, cluster), Map.of()).values().stream();
  }

  @Override
  public Stream<T> all() {
    return objects.values().stream();
  }

  @Override
  public int size() {
    return objects.size();
  }

  @Override
  public boolean isComplete(String namespace) {
    return !incomplete.contains(namespace);
  }

  /** Tells a listener of both the old and the new version of each object that changes. */
  public void onChange(Consumer<T> listener) {
    listeners.add(listener);
  }

  /** Returns the store for an informer that fills this cache. */
  public ItemStore<T> newStore() {
    return new Store();
  }

  /**
   * Returns the store for another informer of the same objects, which then takes no more memory.
   */
  public ItemStore<T> newMirror() {
    return new BasicItemStore<>(Cache::metaNamespaceKeyFunc) {
      @Override
      public T put(String key, T object) {
        trim.accept(object);
        return super.put(key, shared(key, object));
      }

      @Override
      public T remove(String key) {
        newest.remove(key);
        return super.remove(key);
      }
    };
  }

  private T shared(String key, T object) {
    return newest.merge(key, object, (old, fresh) -> isSameVersion(old, fresh) ? old : fresh);
  }

  private static boolean isSameVersion(HasMetadata one, HasMetadata other) {
    return one.getMetadata().getResourceVersion().equals(other.getMetadata().getResourceVersion());
  }

  private static String key(String namespace, String name) {
    return Cache.namespaceKeyFunc(namespace, name);
  }

  private String clusterKey(T object) {
    return key(object.getMetadata().getNamespace(), clusterOf.apply(object));
  }

  /** Readers never miss an object that is only being replaced. */
  private synchronized Optional<T> replace(String key, Optional<T> wanted) {
    Optional<T> kept = wanted.filter(this::mayStay).map(it -> shared(key, it));
    Optional<T> old =
        Optional.ofNullable(kept.isPresent() ? objects.put(key, kept.get()) : objects.remove(key));
    if (kept.isEmpty()) {
      newest.remove(key);
    }
    kept.ifPresent(it ->
        byCluster.computeIfAbsent(clusterKey(it), _ -> new ConcurrentHashMap<>()).put(key, it));
    old.map(this::clusterKey)
        .filter(cluster -> !kept.map(this::clusterKey).equals(Optional.of(cluster)))
        .ifPresent(cluster -> leave(cluster, key));
    old.ifPresent(it -> count(it, -1));
    kept.ifPresent(it -> count(it, 1));
    return old;
  }

  private boolean mayStay(T object) {
    return isComplete(object.getMetadata().getNamespace()) || !isDispensable.test(object);
  }

  private void leave(String cluster, String key) {
    byCluster.computeIfPresent(
        cluster,
        (_, members) -> {
          members.remove(key);
          return members.isEmpty() ? null : members;
        });
  }

  private void count(T object, int change) {
    if (isDispensable.test(object)) {
      dispensable += change;
      dispensableIn.merge(
          object.getMetadata().getNamespace(), change, (a, b) -> a + b == 0 ? null : a + b);
    }
  }

  private synchronized void keepWithinLimit(T newcomer) {
    if (dispensable <= mostDispensable) {
      return;
    }
    var largest = dispensableIn.entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow();
    String namespace = largest.getKey();
    LOG.warn(
        "the operator has memory for {} finished {}s, and the namespace {} has the most: it reads"
            + " those from the API server from now on. Delete some, or raise its memory limit",
        mostDispensable,
        newcomer.getKind(),
        namespace);
    incomplete.add(namespace);
    objects.forEach((key, object) -> {
      if (!mayStay(object)) {
        var _ = replace(key, Optional.empty());
      }
    });
  }

  /** One informer's part of the objects. It watches either one namespace or all. */
  private final class Store implements ItemStore<T> {
    private final Set<String> namespaces = ConcurrentHashMap.newKeySet();

    @Override
    public String getKey(T object) {
      return Cache.metaNamespaceKeyFunc(object);
    }

    @Override
    public @Nullable T put(String key, T object) {
      trim.accept(object);
      namespaces.add(object.getMetadata().getNamespace());
      Optional<T> old = replace(key, Optional.of(object));
      keepWithinLimit(object);
      if (old.filter(it -> isSameVersion(it, object)).isEmpty()) {
        old.ifPresent(this::announce);
        announce(object);
      }
      return old.orElse(null);
    }

    @Override
    public @Nullable T remove(String key) {
      Optional<T> old = replace(key, Optional.empty());
      old.ifPresent(this::announce);
      return old.orElse(null);
    }

    private void announce(T object) {
      listeners.forEach(it -> it.accept(object));
    }

    @Override
    public @Nullable T get(String key) {
      return objects.get(key);
    }

    @Override
    public Stream<T> values() {
      return all().filter(it -> namespaces.contains(it.getMetadata().getNamespace()));
    }

    @Override
    public Stream<String> keySet() {
      return values().map(this::getKey);
    }

    @Override
    public int size() {
      return (int) values().count();
    }
  }
}
