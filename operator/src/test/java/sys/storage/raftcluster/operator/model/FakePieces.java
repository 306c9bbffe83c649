package sys.storage.raftcluster.operator.model;

import io.fabric8.kubernetes.api.model.Service;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import sys.storage.harness.model.StoredResource;
import sys.storage.raftcluster.operator.workload.DisruptionBudget;
import sys.storage.raftcluster.operator.workload.Labels;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/** The StatefulSet, the budget and the services, as the API server keeps them. */
final class FakePieces {

  /** As they are at one moment. */
  record Facts(
      Optional<Integer> replicas,
      Map<ManagedObject, String> versions,
      long appliedGeneration,
      Map<String, String> clientSelector) {

    Facts {
      versions = Map.copyOf(versions);
    }
  }

  private final Map<ManagedObject, String> versions = new EnumMap<>(ManagedObject.class);
  private Optional<Integer> replicas = Optional.empty();
  private Optional<DisruptionBudget> budget = Optional.empty();
  private Map<String, String> clientSelector = Map.of();
  private long appliedGeneration;
  private int version;

  Facts facts() {
    return new Facts(replicas, versions, appliedGeneration, clientSelector);
  }

  /** Of the StatefulSet; 0 while there is none. */
  int replicas() {
    return replicas.orElse(0);
  }

  Optional<DisruptionBudget> budget() {
    return budget;
  }

  /** Empty when there is no such piece yet. */
  Optional<String> version(ManagedObject managedObject) {
    return Optional.ofNullable(versions.get(managedObject));
  }

  void serviceIsWritten(ManagedObject service) {
    changed(service);
  }

  void clientServiceIsWritten(Service service) {
    clientSelector = Map.copyOf(service.getSpec().getSelector());
    changed(ManagedObject.CLIENT_SERVICE);
  }

  boolean clientServiceSelects(String pod) {
    var labels = new HashMap<>(Labels.of(StoredResource.NAME));
    labels.put("statefulset.kubernetes.io/pod-name", pod);
    return labels.entrySet().containsAll(clientSelector.entrySet());
  }

  void budgetIsWritten(DisruptionBudget wantedBudget) {
    budget = Optional.of(wantedBudget);
    changed(ManagedObject.DISRUPTION_BUDGET);
  }

  void statefulSetIsWritten(int wantedReplicas, long generation) {
    replicas = Optional.of(wantedReplicas);
    appliedGeneration = generation;
    changed(ManagedObject.STATEFUL_SET);
  }

  /** Somebody does, if there is a StatefulSet. */
  void scaleByHand(int count) {
    if (replicas.isPresent()) {
      replicas = Optional.of(count);
      changed(ManagedObject.STATEFUL_SET);
    }
  }

  private void changed(ManagedObject managedObject) {
    versions.put(managedObject, Integer.toString(++version));
  }
}
