package dev.minidynamo;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;

import dev.minidynamo.app.inuse.InUseCheck;
import dev.minidynamo.app.setup.ServerProgram;
import dev.minidynamo.config.NodesFile;
import dev.minidynamo.store.model.Bytes;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The house rules that a machine can check. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class ArchitectureTest {

    private static final Path SOURCES = Path.of("src/main/java");

    /** Calls that would bring a clock, randomness, a thread or a wait into the core. */
    private static final List<Pattern> FORBIDDEN_CALLS =
            List.of(
                    Pattern.compile("java\\.lang\\.System\\.(currentTimeMillis|nanoTime)"),
                    Pattern.compile("java\\.time\\.\\w+\\.now"),
                    Pattern.compile("java\\.time\\.Clock\\.(system|tick).*"),
                    Pattern.compile("java\\.lang\\.Math\\.random"),
                    Pattern.compile("java\\.util\\.UUID\\.randomUUID"),
                    Pattern.compile(
                            "java\\.util\\.concurrent\\.CompletableFuture\\.(get|join|\\w+Async)"),
                    Pattern.compile("java\\.util\\..*\\.(parallel|parallelStream)"));

    /**
     * Calls of the JDK's formatter, which would make up a sixth of the program that browsers fetch.
     */
    private static final Pattern FORMATTER =
            Pattern.compile("java\\.lang\\.String\\.format(ted)?|java\\.util\\.Formatter\\..*");

    private static final Set<String> FORBIDDEN_TYPES =
            Set.of(
                    "java.lang.Thread",
                    "java.util.Random",
                    "java.util.Timer",
                    "java.util.concurrent.Executors",
                    "java.util.concurrent.ThreadLocalRandom",
                    "java.security.SecureRandom",
                    "java.io.File");

    private static final String VIRTUAL =
            "ofVirtual|startVirtualThread|newVirtualThreadPerTaskExecutor";

    private static final Pattern ADDS_SOURCE =
            Pattern.compile(".*\\.MutablePropertySources\\.add.*");

    private static JavaClasses product;

    @BeforeAll
    static void readTheProduct() {
        URL classes =
                MiniDynamoApplication.class.getProtectionDomain().getCodeSource().getLocation();
        product = new ClassFileImporter().importUrl(classes);
    }

    static List<String> layers() {
        return PackageRules.LAYERS;
    }

    @ParameterizedTest
    @MethodSource("layers")
    void aPackageUsesOnlyThoseBeforeIt(String layer) {
        check(
                noClasses()
                        .that()
                        .resideInAnyPackage(PackageRules.packages(List.of(layer)))
                        .should()
                        .dependOnClassesThat(forbiddenTo(layer))
                        .allowEmptyShould(true));
    }

    private static DescribedPredicate<JavaClass> forbiddenTo(String layer) {
        return resideInAnyPackage(PackageRules.packages(PackageRules.after(layer)));
    }

    @Test
    void onlyTheProgramsAndTheCommandsUseThePackageOfTheNode() {
        check(
                noClasses()
                        .that()
                        .resideOutsideOfPackages(
                                PackageRules.packages(List.of("server", "app", "cli")))
                        .should()
                        .dependOnClassesThat()
                        .resideInAnyPackage(PackageRules.packages(List.of("server"))));
    }

    @Test
    void theCommandsUseNothingOfTheDashboard() {
        check(
                noClasses()
                        .that()
                        .resideInAnyPackage(PackageRules.packages(List.of("cli")))
                        .should()
                        .dependOnClassesThat()
                        .resideInAnyPackage(PackageRules.packages(List.of("dashboard"))));
    }

    @Test
    void aCommandStartsAServerOnlyThroughItsProgram() {
        check(
                noClasses()
                        .that()
                        .resideInAnyPackage(PackageRules.packages(List.of("cli")))
                        .should()
                        .dependOnClassesThat(
                                resideInAnyPackage(PackageRules.packages(List.of("app")))
                                        .and(not(assignableTo(ServerProgram.class)))
                                        .and(not(assignableTo(InUseCheck.class)))));
        check(
                noClasses()
                        .that()
                        .doNotBelongToAnyOf(ServerProgram.class)
                        .should()
                        .callConstructorWhere(
                                describe(
                                        "creates a Spring application",
                                        call ->
                                                call.getTargetOwner()
                                                        .isEquivalentTo(SpringApplication.class))));
    }

    @Test
    void aNodeDoesNotUseTheCodeOfItsClients() {
        check(
                noClasses()
                        .that()
                        .resideInAnyPackage(PackageRules.packages(List.of("server")))
                        .should()
                        .dependOnClassesThat()
                        .resideInAnyPackage(PackageRules.packages(List.of("client", "importer"))));
    }

    @Test
    void onlyTheMainClassIsOutsideTheLayers() {
        check(
                classes()
                        .that()
                        .doNotBelongToAnyOf(MiniDynamoApplication.class)
                        .and()
                        .doNotHaveSimpleName("package-info")
                        .should()
                        .resideInAnyPackage(PackageRules.packages(PackageRules.LAYERS)));
        check(
                noClasses()
                        .that()
                        .doNotBelongToAnyOf(MiniDynamoApplication.class)
                        .should()
                        .dependOnClassesThat()
                        .belongToAnyOf(MiniDynamoApplication.class));
    }

    @Test
    void thePictureInTheManualShowsTheLayersAndThePackagesOfTheStore() throws IOException {
        String[] inStore =
                SOURCES.resolve("dev/minidynamo/store")
                        .toFile()
                        .list((_, name) -> !name.endsWith(".java"));
        assertThat(Path.of("docs/images/packages.svg"))
                .content()
                .containsSubsequence(
                        PackageRules.LAYERS.reversed().stream()
                                .map(name -> ">" + name + "<")
                                .toList())
                .contains(Stream.of(inStore).map(name -> ">" + name + "<").toList());
    }

    /**
     * Only the classes in the package {@code store} itself, which assemble a whole node, may use
     * both the paper's parts and the extensions.
     */
    @Test
    void thePartsOfThePaperDoNotDependOnAnExtension() {
        String store = PackageRules.BASE + ".store";
        check(
                noClasses()
                        .that()
                        .resideInAPackage(store + "..")
                        .and()
                        .resideOutsideOfPackages(store, store + ".extensions..")
                        .should()
                        .dependOnClassesThat()
                        .resideInAPackage(store + ".extensions.."));
    }

    @Test
    void noPackagesFormACycle() {
        check(slices().matching(PackageRules.BASE + ".(**)").should().beFreeOfCycles());
    }

    @Test
    void noTwoFilesHaveTheSameName() throws IOException {
        List<String> names = new ArrayList<>();
        for (String part : List.of("main", "test", "figures")) {
            try (var files = Files.walk(Path.of("src", part, "java"))) {
                files.filter(Files::isRegularFile)
                        .forEach(file -> names.add(file.getFileName().toString()));
            }
        }
        names.removeIf("package-info.java"::equals);
        assertThat(names).doesNotHaveDuplicates();
    }

    @Test
    void everyPackageSaysItsJobAndIsNullMarked() throws IOException {
        try (var files = Files.walk(SOURCES)) {
            for (Path folder : files.filter(ArchitectureTest::holdsClasses).toList()) {
                assertThat(folder.resolve("package-info.java"))
                        .content()
                        .startsWith("/**")
                        .contains("@" + NullMarked.class.getSimpleName());
            }
        }
    }

    private static boolean holdsClasses(Path folder) {
        String[] names = folder.toFile().list((_, name) -> name.endsWith(".java"));
        return names != null && names.length > 0;
    }

    @Test
    void onlyTheOuterPackagesKnowSpring() {
        check(
                noClasses()
                        .that()
                        .resideOutsideOfPackages(PackageRules.WITH_SPRING)
                        .should()
                        .dependOnClassesThat()
                        .resideInAPackage("org.springframework.."));
    }

    @Test
    void theCoreTakesTimeChanceAndThreadsFromItsPorts() {
        check(
                noClasses()
                        .that()
                        .resideInAnyPackage(PackageRules.CORE)
                        .should()
                        .accessTargetWhere(
                                describe("belongs to a port", ArchitectureTest::isForbiddenCall)));
        check(
                noClasses()
                        .that()
                        .resideInAnyPackage(PackageRules.CORE)
                        .should()
                        .dependOnClassesThat(
                                describe("belong to a port", ArchitectureTest::isForbiddenType)));
    }

    /**
     * If browsers lack a class within the allowed packages, the build of the lessons fails instead.
     */
    @Test
    void whatRunsInABrowserUsesNoLibraryAndTheSimplerHalfOfTheJdk() {
        check(
                noClasses()
                        .that()
                        .resideInAnyPackage(PackageRules.IN_BROWSERS)
                        .and()
                        .doNotBelongToAnyOf(Bytes.class)
                        .should()
                        .dependOnClassesThat()
                        .resideOutsideOfPackages(PackageRules.KNOWN_TO_BROWSERS));
        check(
                noClasses()
                        .that()
                        .resideInAnyPackage(PackageRules.IN_BROWSERS)
                        .should()
                        .accessTargetWhere(
                                describe("formats text", access -> matches(FORMATTER, access))));
    }

    /** {@code @Value} would read a setting without the spellings and checks of the binder. */
    @Test
    void settingsAreReadOnlyThroughTheirRecord() {
        check(noClasses().should().dependOnClassesThat().areAssignableTo(Value.class));
    }

    /**
     * {@code EnvironmentSteps} can only list the order of the sources if no other code adds one.
     */
    @Test
    void onlyTheStepsOfTheEnvironmentAndNodesJsonAddSourcesOfSettings() {
        check(
                noClasses()
                        .that()
                        .resideOutsideOfPackage(PackageRules.BASE + ".app.environment")
                        .and()
                        .doNotBelongToAnyOf(NodesFile.class)
                        .should()
                        .accessTargetWhere(
                                describe("adds a source", access -> matches(ADDS_SOURCE, access))));
    }

    @Test
    void nobodyUsesTheOldJackson() {
        check(
                noClasses()
                        .should()
                        .dependOnClassesThat()
                        .resideInAPackage("com.fasterxml.jackson.databind.."));
    }

    /**
     * A virtual thread that loads a class keeps its carrier while it waits for the lock of a jar
     * (JEP 491). When all do so and the owner of the lock has no carrier, they wait for ever.
     */
    @Test
    void noThreadIsVirtual() {
        check(
                noClasses()
                        .should()
                        .accessTargetWhere(
                                describe(
                                        "makes a virtual thread",
                                        access -> access.getTarget().getName().matches(VIRTUAL))));
    }

    @Test
    void noClassIsADrawerForOddsAndEnds() {
        check(noClasses().should().haveNameMatching(".*(Util|Helper)s?"));
    }

    private static boolean isForbiddenCall(JavaAccess<?> access) {
        return FORBIDDEN_CALLS.stream().anyMatch(call -> matches(call, access));
    }

    private static boolean matches(Pattern call, JavaAccess<?> access) {
        String target = access.getTargetOwner().getName() + "." + access.getTarget().getName();
        return call.matcher(target).matches();
    }

    private static boolean isForbiddenType(JavaClass type) {
        String outermost = type.getName().split("\\$", 2)[0];
        return FORBIDDEN_TYPES.contains(outermost)
                || type.getPackageName().startsWith("java.nio.file");
    }

    private static void check(ArchRule rule) {
        rule.check(product);
    }
}
