package sys.storage.harness.lab.repository.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.StateMachine;

/** The layers of the product and the purity of its core, as the design states them. */
@AnalyzeClasses(packages = "sys.storage", importOptions = DoNotIncludeTests.class)
class ArchitectureTest {

  private static final String CORE = "sys.storage.raft.core..";
  private static final String CLIENT = "sys.storage.raft.client..";
  private static final String ENGINE = "sys.storage.raft.engine..";
  private static final String SERVER = "sys.storage.raft.server..";
  private static final String BACKUP = "sys.storage.raft.backup..";
  private static final String TOOLS = "sys.storage.raft.tools..";
  private static final String DISK = "sys.storage.raft.disk..";
  private static final String MEMORY_DISK = "sys.storage.harness.disk..";
  private static final String RESOURCE = "sys.storage.raftcluster.api..";
  private static final String OPERATOR = "sys.storage.raftcluster.operator..";
  private static final String CHECKER = "sys.storage.harness.linearizability..";
  private static final String MUTATION = "sys.storage.harness.mutation..";
  private static final String PATIENCE = "sys.storage.harness.patience..";
  private static final String HARNESS = "sys.storage.harness..";
  private static final String SIMULATION = "sys.storage.harness.simulation..";

  /**
   * The code that runs in a member or in one of its commands, except for the core and the client.
   */
  private static final DescribedPredicate<JavaClass> NODE =
      resideInAPackage("sys.storage.raft..").and(resideOutsideOfPackages(CORE, CLIENT));

  private static final int MOST_PACKAGES_IN_A_FOLDER = 10;

  @ArchTest
  static void everyLayerWasFound(JavaClasses all) {
    // A rule about no class at all would pass for ever.
    for (String layer :
        new String[] {
          CORE,
          CLIENT,
          ENGINE,
          SERVER,
          BACKUP,
          TOOLS,
          DISK,
          MEMORY_DISK,
          RESOURCE,
          OPERATOR,
          CHECKER,
          MUTATION,
          PATIENCE,
          HARNESS,
          SIMULATION
        }) {
      Assertions.assertThat(all.that(resideInAPackage(layer))).as(layer).isNotEmpty();
    }
  }

  @ArchTest
  static void eachModuleHasARootPackageOfItsOwn(JavaClasses all) {
    Map<String, Set<String>> modules =
        all.stream()
            .collect(
                groupingBy(
                    type -> root(type.getPackageName()),
                    mapping(ArchitectureTest::module, toSet())));

    Assertions.assertThat(modules)
        .allSatisfy((root, in) -> Assertions.assertThat(in).as(root).hasSize(1));
    Assertions.assertThat(modules.values()).hasSizeGreaterThan(20).doesNotHaveDuplicates();
  }

  /** The folders above the modules' roots follow the modules, so they are left out. */
  @ArchTest
  static void aFolderHasFewPackages(JavaClasses all) {
    Map<String, Set<String>> children =
        all.stream()
            .map(JavaClass::getPackageName)
            .distinct()
            .flatMap(name ->
                IntStream.rangeClosed(root(name).length() + 1, name.length())
                    .filter(end -> end == name.length() || name.charAt(end) == '.')
                    .mapToObj(end -> name.substring(0, end)))
            .collect(groupingBy(name -> name.substring(0, name.lastIndexOf('.')), toSet()));

    Assertions.assertThat(children)
        .hasSizeGreaterThan(20)
        .allSatisfy((folder, packages) ->
            Assertions.assertThat(packages)
                .as(folder)
                .hasSizeLessThanOrEqualTo(MOST_PACKAGES_IN_A_FOLDER));
  }

  @ArchTest
  static final ArchRule theCoreDependsOnNothingButTheJdk =
      classes()
          .that()
          .resideInAPackage(CORE)
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(CORE, "java..", "org.jspecify.annotations..")
          .because("the protocol is a pure state machine (docs/internals/architecture.md)");

  @ArchTest
  static final ArchRule theCheckerDependsOnNothingButTheJdk =
      classes()
          .that()
          .resideInAPackage(CHECKER)
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(CHECKER, "java..", "org.jspecify.annotations..")
          .because("it can be used alone (docs/internals/linearizability.md)");

  @ArchTest
  static final ArchRule theMakerOfMutantsDependsOnNothingButTheJdk =
      classes()
          .that()
          .resideInAPackage(MUTATION)
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(MUTATION, "java..", "org.jspecify.annotations..")
          .because("it loads any class of this project once more, and knows none");

  @ArchTest
  static final ArchRule whoeverWaitsMayUsePatience =
      classes()
          .that()
          .resideInAPackage(PATIENCE)
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              PATIENCE, "java..", "com.sun.management", "org.jspecify.annotations..")
          .because("the tests of every module wait by it");

  @ArchTest
  static final ArchRule theCoreTouchesNoFileSocketOrThread =
      noClasses()
          .that()
          .resideInAPackage(CORE)
          .should()
          .dependOnClassesThat(
              resideInAPackage("java.nio.file..")
                  .or(resideInAPackage("java.nio.channels.."))
                  .or(resideInAPackage("java.net.."))
                  .or(resideInAPackage("java.util.concurrent.."))
                  .or(fileOrStreamOfJavaIo())
                  .or(named(Thread.class, Runtime.class, ProcessBuilder.class)))
          .because("the server owns threads, files and sockets");

  @ArchTest
  static final ArchRule theCoreReadsNoClockAndNoChance =
      noClasses()
          .that()
          .resideInAPackage(CORE)
          .should()
          .callMethod(System.class, "nanoTime")
          .orShould()
          .callMethod(System.class, "currentTimeMillis")
          .orShould()
          .callMethod(Math.class, "random")
          .orShould()
          .callConstructor(Random.class)
          .orShould()
          .dependOnClassesThat(resideInAPackage("java.time.."))
          .orShould()
          .callMethod(java.util.UUID.class, "randomUUID")
          .because("time arrives as Tick, and randomness is injected: a seed must repeat a run");

  @ArchTest
  static final ArchRule theClientKnowsNeitherServerNorKubernetes =
      noClasses()
          .that()
          .resideInAPackage(CLIENT)
          .should()
          .dependOnClassesThat(
              NODE.or(
                  resideInAnyPackage(RESOURCE, OPERATOR, HARNESS, "io.fabric8..", "io.javalin..")));

  @ArchTest
  static final ArchRule theNodeKnowsNoKubernetes =
      noClasses()
          .that(NODE)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(RESOURCE, OPERATOR, HARNESS, "io.fabric8..", "io.javaoperatorsdk..");

  @ArchTest
  static final ArchRule theEngineHasNoNetworkCode =
      noClasses()
          .that()
          .resideInAPackage(ENGINE)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "org.eclipse.jetty..",
              "io.javalin..",
              "io.netty..",
              "io.grpc..",
              "software.amazon..",
              "java.net.http..")
          .because("the store can be read and simulated without its ports");

  @ArchTest
  static final ArchRule onlyTheStoresOfBackupsKnowACloud =
      noClasses()
          .that()
          .resideOutsideOfPackage("..backup.store..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("com.azure..", "reactor..", "software.amazon..")
          .because("a member must not load their libraries");

  @ArchTest
  static final ArchRule theApisReachTheMemberThroughTheStore =
      noClasses()
          .that()
          .resideInAnyPackage(
              "..server.http", "..server.http.api", "..server.http.stream", "..server.etcd..")
          .should()
          .dependOnClassesThat()
          .belongToAnyOf(RaftMember.class, RaftNode.class)
          .because("an API only parses requests and renders responses");

  @ArchTest
  static final ArchRule theServerOnlyReadsTheState =
      noClasses()
          .that()
          .resideInAPackage(SERVER)
          .and()
          .doNotHaveSimpleName("Engine")
          .should()
          .dependOnClassesThat()
          .belongToAnyOf(KeyValueState.class)
          .orShould()
          .accessTargetWhere(
              DescribedPredicate.describe(
                  "the state machine is changed",
                  access ->
                      access.getTargetOwner().isAssignableTo(StateMachine.class)
                          && access.getName().matches("apply.*|restore")))
          .because("only the log changes the state, and the APIs have ReadableState");

  @ArchTest
  static final ArchRule aMemberRunsNoCommand =
      noClasses()
          .that()
          .resideInAPackage(SERVER)
          .and()
          .doNotHaveSimpleName("Main")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(BACKUP, TOOLS)
          .because("only the entry point adds the commands");

  @ArchTest
  static final ArchRule theSimulatorNeedsNoServer =
      noClasses()
          .that()
          .resideInAPackage(SIMULATION)
          .should()
          .dependOnClassesThat()
          .resideInAPackage(SERVER);

  @ArchTest
  static final ArchRule theHttpPackageDoesNotDependOnTheJettyPorts =
      noClasses()
          .that()
          .resideInAPackage("..server.http")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("sys.storage.raft.server.http.jetty..")
          .because("a route can be written without knowing how its port runs");

  @ArchTest
  static final ArchRule onlyTheMemoryAccountDividesTheHeap =
      noClasses()
          .that(NODE)
          .and()
          .resideOutsideOfPackage("sys.storage.raft.engine.resources.memory..")
          .should()
          .callMethod(Runtime.class, "maxMemory")
          .because("budgets that nothing adds up can exceed the heap (see Share)");

  @ArchTest
  static final ArchRule fragmentsAreSentThroughSessionWire =
      noClasses()
          .that(NODE)
          .should()
          .accessTargetWhere(
              DescribedPredicate.describe(
                  "sendPartialBinary", access -> access.getName().equals("sendPartialBinary")))
          .because("Jetty's method is not ready for the next message when its callback runs");

  @ArchTest
  static final ArchRule theDiskIsTheFileSystemAlone =
      classes()
          .that()
          .resideInAPackage(DISK)
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(DISK, "java..", "org.jspecify.annotations..");

  @ArchTest
  static final ArchRule theDiskInMemoryKnowsOnlyTheDisk =
      classes()
          .that()
          .resideInAPackage(MEMORY_DISK)
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(MEMORY_DISK, DISK, "java..", "org.jspecify.annotations..");

  @ArchTest
  static final ArchRule theResourceIsAModelAlone =
      noClasses()
          .that()
          .resideInAPackage(RESOURCE)
          .should()
          .dependOnClassesThat(NODE.or(resideInAnyPackage(CORE, CLIENT, OPERATOR, HARNESS)));

  @ArchTest
  static final ArchRule theOperatorSpeaksToNodesThroughTheirApi =
      noClasses()
          .that()
          .resideInAPackage(OPERATOR)
          .should()
          .dependOnClassesThat(NODE.or(resideInAnyPackage(HARNESS)));

  @ArchTest
  static final ArchRule thePackagesOfTheProductHaveNoCycles =
      slices().matching("sys.storage.(raft|raftcluster).(**)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule thePackagesOfTheHarnessHaveNoCycles =
      slices().matching("sys.storage.harness.(**)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule theSimulatorNeedsNoOtherPartOfTheHarness =
      noClasses()
          .that()
          .resideInAPackage(SIMULATION)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "sys.storage.harness.kubernetes..",
              "sys.storage.harness.testbed..",
              "sys.storage.harness.lab..",
              "io.javalin..",
              "java.net..",
              "java.nio.channels..")
          .because("a run is one thread and memory");

  @ArchTest
  static final ArchRule theSimulatorDrawsOnlyFromItsSeed =
      noClasses()
          .that()
          .resideInAPackage(SIMULATION)
          .should()
          .callMethod(System.class, "currentTimeMillis")
          .orShould()
          .callMethod(Math.class, "random")
          .orShould()
          .callConstructor(Random.class)
          .orShould()
          .callMethod(java.util.UUID.class, "randomUUID")
          .orShould()
          .dependOnClassesThat()
          .areAssignableTo(java.util.concurrent.ThreadLocalRandom.class)
          .because("a seed must repeat a run");

  @ArchTest
  static final ArchRule namesSayWhatAThingIs =
      noClasses()
          .should()
          .haveSimpleNameEndingWith("Util")
          .orShould()
          .haveSimpleNameEndingWith("Utils")
          .orShould()
          .haveSimpleNameEndingWith("Manager")
          .orShould()
          .haveSimpleNameEndingWith("Helper")
          .orShould()
          .haveSimpleNameEndingWith("Impl")
          .orShould()
          .resideInAnyPackage("..util..", "..utils..", "..common..", "..impl..");

  /** Returns the first four parts of a package's name, such as {@code sys.storage.raft.engine}. */
  private static String root(String name) {
    return name.replaceFirst("^((?:\\w+\\.){3}\\w+).*", "$1");
  }

  private static String module(JavaClass type) {
    return type.getSource()
        .orElseThrow()
        .getUri()
        .toString()
        .replace("/target/checks/", "/")
        .replaceFirst(".*/([^/]+)/target/.*", "$1");
  }

  /** Streams over memory and exceptions are fine, what reaches outside is not. */
  private static DescribedPredicate<JavaClass> fileOrStreamOfJavaIo() {
    return DescribedPredicate.describe(
        "a file or stream of java.io",
        type ->
            type.getPackageName().equals("java.io")
                && Stream.of("File", "Socket", "RandomAccess", "PrintStream", "Console")
                    .anyMatch(type.getSimpleName()::startsWith));
  }

  private static DescribedPredicate<JavaClass> named(Class<?>... types) {
    return DescribedPredicate.describe(
        "a thread or process", type -> Stream.of(types).anyMatch(type::isEquivalentTo));
  }
}
