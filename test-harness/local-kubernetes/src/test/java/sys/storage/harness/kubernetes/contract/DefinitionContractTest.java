package sys.storage.harness.kubernetes.contract;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import sys.storage.harness.kubernetes.contract.Server.Reply;
import sys.storage.harness.kubernetes.json.Json;

/** What happens to existing objects when their definition is changed or deleted. */
class DefinitionContractTest extends ContractTest {

  private static final String GROUP = "ending.example.org";
  private static final String DEFINITIONS =
      "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
  private static final String DEFINITION = DEFINITIONS + "/things." + GROUP;
  private static final String RESOURCES = "/apis/" + GROUP + "/v1";

  DefinitionContractTest(Server server) {
    super(server);
  }

  @Test
  void allObjectsAreMarkedAndNoneIsCreatedUntilTheLastIsGone() {
    server.post(
        DEFINITIONS,
        """
        {"metadata":{"name":"things.%1$s"},"spec":{"group":"%1$s","scope":"Namespaced",
          "names":{"plural":"things","kind":"Thing"},"versions":[{"name":"v1","served":true,
          "storage":true,"schema":{"openAPIV3Schema":{"type":"object"}}}]}}\
        """
            .formatted(GROUP));
    eventually(() -> verbs().contains("create"));
    String things = RESOURCES + "/namespaces/" + namespace() + "/things";
    eventually(() ->
        server
                .post(
                    things, thing("held").replace("}}", ",\"finalizers\":[\"example.org/hold\"]}}"))
                .code()
            == 201);

    server.delete(DEFINITION, "");
    eventually(() -> server.get(things + "/held").body().at("/metadata").has("deletionTimestamp"));
    eventually(() -> !verbs().contains("create"));
    assertThat(verbs()).contains("delete", "list", "watch");
    Reply refused = server.post(things, thing("late"));
    assertThat(refused.code()).isEqualTo(403);
    assertThat(refused.text("message")).contains("definition is terminating");

    // A second deletion may still say that what the object owns is to stay.
    Reply again = server.delete(things + "/held", "{\"propagationPolicy\":\"Orphan\"}");
    assertThat(again.at("metadata", "finalizers").toString()).contains("orphan");
    server.merge(things + "/held", "{\"metadata\":{\"finalizers\":null}}");
    eventually(() -> server.get(DEFINITION).code() == 404);
  }

  /** An operator takes a new generation for a user's edit, and may then restart pods. */
  @Test
  void aNewDefaultAppearsInExistingObjectsWithoutANewGeneration() {
    String group = namespace() + ".example.org";
    String definition = DEFINITIONS + "/things." + group;
    String versions =
        """
        "versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":
          {"type":"object","properties":{"spec":{"type":"object","properties":{%s}}}}}}]\
        """;
    server.post(
        DEFINITIONS,
        """
        {"metadata":{"name":"things.%1$s"},"spec":{"group":"%1$s","scope":"Namespaced",
          "names":{"plural":"things","kind":"Thing"},%2$s}}\
        """
            .formatted(group, versions.formatted("")));
    String things = "/apis/%s/v1/namespaces/%s/things".formatted(group, namespace());
    String thing =
        """
        {"apiVersion":"%s/v1","kind":"Thing","metadata":{"name":"old"},"spec":{}}\
        """
            .formatted(group);
    eventually(() -> server.post(things, thing).code() == 201);

    String size = "\"size\":{\"type\":\"integer\",\"default\":7}";
    server.merge(definition, "{\"spec\":{%s}}".formatted(versions.formatted(size)));
    eventually(() -> server.get(things + "/old").at("spec", "size").asInt() == 7);
    eventually(() -> server.get(things).body().at("/items/0/spec/size").asInt() == 7);
    Reply labelled = server.merge(things + "/old", "{\"metadata\":{\"labels\":{\"a\":\"b\"}}}");
    assertThat(labelled.at("metadata", "generation").asInt()).isEqualTo(1);
    server.delete(definition, "");
  }

  @Test
  void aPolicyMayForbidToDeleteAnObjectUntilItSaysSo() {
    String name = "guarded-" + namespace();
    String path = "/api/v1/namespaces/" + name;
    server.post("/api/v1/namespaces", "{\"metadata\":{\"name\":\"" + name + "\"}}");
    String registration = "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolic";
    server.post(
        registration + "ies",
        """
        {"metadata":{"name":"%1$s"},"spec":{"matchConstraints":{"resourceRules":[{"apiGroups":[""],
          "apiVersions":["*"],"operations":["DELETE"],"resources":["namespaces"],
          "resourceNames":["%1$s"]}]},"validations":[{"message":"it stays","reason":"Forbidden","expression":
          "has(oldObject.metadata.annotations) && 'example.org/may-go' in oldObject.metadata.annotations"
          }]}}\
        """
            .formatted(name));
    server.post(
        registration + "ybindings",
        "{\"metadata\":{\"name\":\"%1$s\"},\"spec\":{\"policyName\":\"%1$s\",\"validationActions\":[\"Deny\"]}}"
            .formatted(name));
    // A real server takes a moment to learn of it.
    eventually(() -> server.delete(path + "?dryRun=All", "").code() == 403);
    assertThat(server.delete(path, "").text("message"))
        .contains("ValidatingAdmissionPolicy", name, "denied request: it stays");
    server.merge(path, "{\"metadata\":{\"annotations\":{\"example.org/may-go\":\"yes\"}}}");
    assertThat(server.delete(path, "").code()).isEqualTo(200);
    server.delete(registration + "ybindings/" + name, "");
    server.delete(registration + "ies/" + name, "");
  }

  private static String thing(String name) {
    return "{\"apiVersion\":\"%s/v1\",\"kind\":\"Thing\",\"metadata\":{\"name\":\"%s\"}}"
        .formatted(GROUP, name);
  }

  private String verbs() {
    return Json.stream(server.get(RESOURCES).body().path("resources"))
        .filter(resource -> Json.text(resource, "name").equals("things"))
        .map(resource -> resource.path("verbs").toString())
        .findFirst()
        .orElse("");
  }
}
