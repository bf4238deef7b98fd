package org.nonos.mesh.tests.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.nonos.mesh.kit.store.SqliteStore;
import org.nonos.mesh.kit.store.Store;

/** The rules of docs/internals/architecture.md, on the compiled classes. */
@AnalyzeClasses(
        packages = "org.nonos.mesh",
        importOptions = {ImportOption.DoNotIncludeTests.class, LayeringTest.WithoutTestJars.class})
class LayeringTest {

    /** Once other modules are packaged, their tests come as jars, which ArchUnit takes for production code. */
    static final class WithoutTestJars implements ImportOption {
        @Override
        public boolean includes(Location location) {
            return !location.contains("-tests.jar");
        }
    }

    private static final List<String> LAYERS = List.of("discovery", "trust", "routing", "gossip", "state", "gateway");

    /** Protocol code: the layers and applications without their shells, and the plain libraries. */
    static final DescribedPredicate<JavaClass> PLAIN = describe("protocol code", type -> {
        String name = type.getPackageName();
        boolean library = name.startsWith("org.nonos.mesh.protocol")
                || name.startsWith("org.nonos.mesh.onion")
                || name.startsWith("org.nonos.mesh.rendezvous")
                || name.startsWith("org.nonos.mesh.zone")
                || name.startsWith("org.nonos.mesh.rollout")
                || name.startsWith("org.nonos.mesh.approval")
                || name.matches("org\\.nonos\\.mesh\\.capsule(\\.was[mi])?")
                || name.startsWith("org.nonos.mesh.proof");
        boolean layer = LAYERS.stream().anyMatch(l -> isWithin(name, "org.nonos.mesh." + l))
                && LAYERS.stream().noneMatch(l -> isWithin(name, "org.nonos.mesh." + l + ".service"));
        boolean application = isWithin(name, "org.nonos.mesh.apps") && !name.matches(".*\\.service(\\..*)?");
        return library || layer || application;
    });

    /** The applications run in the gateway's process, so they reach the other layers as the gateway does. */
    private static String[] packagesOf(String layer) {
        return (layer.equals("gateway") ? Stream.of(layer, "apps") : Stream.of(layer))
                .map(name -> "org.nonos.mesh." + name + "..")
                .toArray(String[]::new);
    }

    private static boolean isWithin(String name, String root) {
        return name.equals(root) || name.startsWith(root + ".");
    }

    @ArchTest
    static final ArchRule PROTOCOL_CODE_KNOWS_NO_FRAMEWORK_AND_NO_SOCKET = noClasses()
            .that(PLAIN)
            .should()
            .dependOnClassesThat(resideInAnyPackage(
                    "org.springframework..",
                    "reactor..",
                    "io.netty..",
                    "io.grpc..",
                    "org.reactivestreams..",
                    "io.micrometer..",
                    "org.sqlite..",
                    "java.sql..",
                    "java.net.http..",
                    "java.nio.channels..",
                    "org.slf4j..",
                    "org.nonos.mesh.kit..",
                    "org.nonos.mesh.local.."));

    @ArchTest
    static final ArchTests SHELLS = ArchTests.in(ShellRules.class);

    @ArchTest
    static final ArchTests NAMES = ArchTests.in(NamingRules.class);

    @ArchTest
    static final ArchRule ONLY_THE_PLATFORM_LOCKS_AND_SIGNALS = PlatformTest.LOCKS_AND_SIGNALS;

    /** Address literals are values; everything else in java.net does IO or names. */
    @ArchTest
    static final ArchRule PROTOCOL_CODE_USES_JAVA_NET_FOR_ADDRESS_LITERALS_ONLY = noClasses()
            .that(PLAIN)
            .should()
            .dependOnClassesThat(describe(
                    "do more than hold an address",
                    type -> type.getPackageName().equals("java.net")
                            && !List.of("InetAddress", "Inet4Address", "Inet6Address", "UnknownHostException")
                                    .contains(type.getSimpleName())))
            .orShould()
            .callMethod(java.net.InetAddress.class, "getByName", String.class)
            .orShould()
            .callMethod(java.net.InetAddress.class, "getAllByName", String.class);

    @ArchTest
    static final ArchRule PROTOCOL_CODE_READS_NO_CLOCK = noClasses()
            .that(PLAIN)
            .should()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(java.time.Instant.class, "now")
            .orShould()
            .callMethod(java.time.Clock.class, "systemUTC");

    @ArchTest
    static final ArchRule PROTOCOL_CODE_STARTS_NO_THREAD = ConcurrencyRules.startNoThread(PLAIN);

    @ArchTest
    static final ArchRule PROTOCOL_CODE_NEITHER_WAITS_NOR_POLLS = ConcurrencyRules.neverWait(PLAIN);

    @ArchTest
    static final ArchRule PROTOCOL_CODE_MAKES_NO_RANDOMNESS_OF_ITS_OWN = noClasses()
            .that(PLAIN)
            .should()
            .callConstructor(java.util.Random.class)
            .orShould()
            .callConstructor(java.security.SecureRandom.class)
            .orShould()
            .callMethod(Math.class, "random")
            .orShould()
            .callMethod(java.util.UUID.class, "randomUUID")
            .orShould()
            .dependOnClassesThat()
            .areAssignableTo(java.util.concurrent.ThreadLocalRandom.class);

    /** Signatures and key exchanges have stand-ins for simulations, which need a scoped value bound: a node binds none. */
    @ArchTest
    static final ArchRule NOTHING_SHIPPED_CAN_PUT_ANYTHING_IN_THE_PLACE_OF_CRYPTOGRAPHY =
            noClasses().should().dependOnClassesThat().belongToAnyOf(ScopedValue.Carrier.class);

    /** {@code StoreFaultsTest} covers the stores that mend themselves, so a node has no others. The command copies databases. */
    @ArchTest
    static final ArchRule EVERY_STORE_IS_CHECKED_AND_MENDED = noClasses()
            .that()
            .resideOutsideOfPackages("org.nonos.mesh.kit.store", "org.nonos.mesh.ctl..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("java.sql..", "org.sqlite..")
            .orShould()
            .implement(Store.class)
            .orShould()
            .callMethod(SqliteStore.class, "open", Path.class);

    /** A layer reaches another only through the local API's generated classes. */
    @ArchTest
    static final ArchRule LAYERS_MEET_ONLY_AT_THE_LOCAL_API = CompositeArchRule.of(LAYERS.stream()
            .map(layer -> (ArchRule) noClasses()
                    .that()
                    .resideInAnyPackage(packagesOf(layer))
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(LAYERS.stream()
                            .filter(other -> !other.equals(layer))
                            .map(other -> "org.nonos.mesh." + other + "..")
                            .toArray(String[]::new)))
            .toList());

    @ArchTest
    static final ArchRule NO_LAYER_OR_LIBRARY_IMPORTS_AN_APPLICATION = noClasses()
            .that()
            .resideOutsideOfPackage("org.nonos.mesh.apps..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.nonos.mesh.apps..");

    /** The server for sites answers over HTTP too, with the same statuses. */
    @ArchTest
    static final ArchRule ONLY_ENDPOINTS_KNOW_THE_REST_SERVER = noClasses()
            .that()
            .resideOutsideOfPackages("..service.web..", "..gateway.service.admin")
            .and()
            .haveNameNotMatching(".*\\.(SiteServer|LocalWebServer)")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.nonos..service.web..");

    @ArchTest
    static final ArchRule ENDPOINTS_REACH_ZONES_ONLY_THROUGH_THEIR_SERVICES = noClasses()
            .that()
            .resideInAPackage("org.nonos..service.web..")
            .should()
            .dependOnClassesThat()
            .haveNameMatching(".*\\.sharing\\.zone\\..*\\.(NodeRoles|OwnerStore|ZoneOwner|MirrorStore|ZoneResolver)");

    @ArchTest
    static final ArchRule NO_PACKAGE_CYCLES =
            slices().matching("org.nonos.mesh.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule EVERY_PACKAGE_IS_NULL_MARKED = classes()
            .that()
            .resideOutsideOfPackage("org.nonos.mesh.local..")
            .and()
            .doNotHaveSimpleName("package-info")
            .should(new NullMarkedPackage());

    @ArchTest
    static final ArchRule NO_VAGUE_PACKAGE_NAMES = noClasses()
            .should()
            .resideInAnyPackage("..util..", "..utils..", "..common..", "..impl..", "..manager..", "..helper..");
}
