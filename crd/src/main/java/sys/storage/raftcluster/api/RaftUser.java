package sys.storage.raftcluster.api;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import java.io.Serial;

/** An application's user in a RaftCluster. Deleting it removes the user, and keeps the keys. */
@Group(RaftCluster.GROUP)
@Version(RaftCluster.VERSION)
@Plural("raftusers")
@AdditionalPrinterColumn(
    name = "Cluster",
    jsonPath = ".spec.cluster",
    type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
    name = "Ready",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].status",
    type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
    name = "Secret",
    jsonPath = ".status.secretName",
    type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
    name = "Quota",
    jsonPath = ".status.quotaUsed",
    type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
    name = "Age",
    jsonPath = ".metadata.creationTimestamp",
    type = AdditionalPrinterColumn.Type.DATE)
@AdditionalPrinterColumn(
    name = "Reason",
    jsonPath = ".status.conditions[?(@.type==\"UpToDate\")].reason",
    type = AdditionalPrinterColumn.Type.STRING)
@ValidationRule(
    value = "self.metadata.name != 'root'",
    message = "a RaftUser cannot be root: set spec.auth of the RaftCluster instead")
@ValidationRule(
    value = "size(self.metadata.name) <= 63",
    message =
        "the name can have at most 63 characters, because it goes into a label and a certificate")
public class RaftUser extends CustomResource<RaftUserSpec, RaftUserStatus> implements Namespaced {
  @Serial private static final long serialVersionUID = 1L;

  @Required
  @Override
  public RaftUserSpec getSpec() {
    return super.getSpec();
  }
}
