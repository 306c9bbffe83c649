package sys.storage.raftcluster.api;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;
import java.io.Serial;

/** A replicated key-value store whose members are changed through Raft's joint consensus. */
@Group(RaftCluster.GROUP)
@Version(RaftCluster.VERSION)
// Named, because each new object would derive the word again by regular expressions.
@Plural("raftclusters")
// Kubernetes itself calls ReplicationControllers rc, and wins where it serves them: hence "raft".
@ShortNames({"rc", "raft"})
@AdditionalPrinterColumn(
    name = "Phase",
    jsonPath = ".status.phase",
    type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
    name = "Replicas",
    jsonPath = ".spec.replicas",
    type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(
    name = "Leader",
    jsonPath = ".status.leader",
    type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
    name = "Step",
    jsonPath = ".status.currentReconfigStep",
    type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
    name = "Mode",
    jsonPath = ".status.mode",
    type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
    name = "Age",
    jsonPath = ".metadata.creationTimestamp",
    type = AdditionalPrinterColumn.Type.DATE)
@AdditionalPrinterColumn(
    name = "Reason",
    jsonPath = ".status.conditions[?(@.type==\"UpToDate\")].reason",
    type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
    name = "Ready",
    jsonPath = ".status.readyReplicas",
    type = AdditionalPrinterColumn.Type.INTEGER,
    priority = 1)
@AdditionalPrinterColumn(
    name = "Read",
    jsonPath = ".status.readyReadReplicas",
    type = AdditionalPrinterColumn.Type.INTEGER,
    priority = 1)
@AdditionalPrinterColumn(
    name = "Joint",
    jsonPath = ".status.jointState",
    type = AdditionalPrinterColumn.Type.STRING,
    priority = 1)
@AdditionalPrinterColumn(
    name = "Tolerates",
    jsonPath = ".status.failureTolerance",
    type = AdditionalPrinterColumn.Type.INTEGER,
    priority = 1)
@AdditionalPrinterColumn(
    name = "Access",
    jsonPath = ".status.access",
    type = AdditionalPrinterColumn.Type.STRING,
    priority = 1)
@AdditionalPrinterColumn(
    name = "Role",
    jsonPath = ".status.standby.role",
    type = AdditionalPrinterColumn.Type.STRING,
    priority = 1)
@ValidationRule(
    value = "self.metadata.name.matches('^[a-z]([-a-z0-9]{0,38}[a-z0-9])?$')",
    messageExpression =
        "'the name ' + self.metadata.name + ' must start with a letter, consist of a-z, 0-9 and -,"
            + " and have at most 40 characters: pods and services are named after it'")
@ValidationRule(
    value =
        "!has(self.spec.tls) || !has(self.spec.tls.secretName) ||"
            + " !(self.spec.tls.secretName in [self.metadata.name + '-raft-tls',"
            + " self.metadata.name + '-raft-authority', self.metadata.name + '-raft-admin'])",
    fieldPath = ".spec.tls.secretName",
    messageExpression =
        "'secretName ' + self.spec.tls.secretName + ' is reserved for the operator: give the"
            + " Secret another name'")
// Only what exists binds a wish: before, it may be taken back.
@ValidationRule(
    value =
        "self.spec.storageSize == oldSelf.spec.storageSize || !has(self.status) ||"
            + " !has(self.status.storageSize) || !isQuantity(self.status.storageSize) ||"
            // The old value counts too, because a rollback reverts both fields at once.
            + " (has(self.spec.replaceVolumes) && self.spec.replaceVolumes) ||"
            + " (has(oldSelf.spec.replaceVolumes) && oldSelf.spec.replaceVolumes) ||"
            + " !isQuantity(self.spec.storageSize) ||"
            + " quantity(self.spec.storageSize).compareTo(quantity(self.status.storageSize)) >= 0",
    fieldPath = ".spec.storageSize",
    messageExpression =
        "'storageSize ' + self.spec.storageSize + ' is smaller than ' + self.status.storageSize +"
            + " ', the current size of the volumes: set replaceVolumes: true to move the"
            + " members to smaller volumes'")
@ValidationRule(
    value =
        "!has(self.spec.restoreFrom) || (has(oldSelf.spec.restoreFrom) && self.spec.restoreFrom =="
            + " oldSelf.spec.restoreFrom) || !has(self.status) ||"
            + " !has(self.status.configurationIndex) || self.status.configurationIndex == 0",
    fieldPath = ".spec.restoreFrom",
    message =
        "restoreFrom can be set only on a cluster that has no data yet: create a new RaftCluster"
            + " to restore a backup")
public class RaftCluster extends CustomResource<RaftClusterSpec, RaftClusterStatus>
    implements Namespaced {

  public static final String GROUP = "storage.sys";
  public static final String VERSION = "v1";

  @Serial private static final long serialVersionUID = 1L;

  @Required
  @Override
  public RaftClusterSpec getSpec() {
    return super.getSpec();
  }

  /**
   * An object of its own with the same values, whose metadata may be changed. Spec and status are
   * values and are shared.
   */
  public RaftCluster copy() {
    var copy = new RaftCluster();
    copy.setMetadata(new ObjectMetaBuilder(getMetadata()).build());
    copy.setSpec(getSpec());
    copy.setStatus(getStatus());
    return copy;
  }
}
