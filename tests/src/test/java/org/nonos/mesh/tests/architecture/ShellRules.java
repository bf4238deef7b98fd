package org.nonos.mesh.tests.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.nonos.mesh.onion.handshake.CircuitHandshake;
import org.nonos.mesh.onion.handshake.HopRenewal;
import org.nonos.mesh.onion.handshake.ReplayFilter;
import org.nonos.mesh.protocol.core.Core;
import org.nonos.mesh.protocol.onionservice.BlindedKey;
import org.nonos.mesh.protocol.onionservice.ServiceDescriptor;

/**
 * A shell carries out what a core decides. No rule can see a decision, so these see what decisions are made with: messages,
 * handshakes, lots, and the facts that a rule of the protocol weighs. {@link PlantedOffendersTest} shows each of them failing.
 */
final class ShellRules {

    private static final DescribedPredicate<JavaClass> SHELL = describe(
            "are of a shell", type -> type.getPackageName().matches("org\\.nonos\\.mesh\\..+\\.service(\\..+)?"));

    /** All that a shell may compose or decode. A new format is closed to shells until it stands here, under its reason. */
    private static final Set<String> CARRIED = Set.of(
            // Cross the local API, or are shown to the operator.
            "AttachedProof",
            "NodeId",
            "ProofKey",
            "ProvedReceipt",
            "Receipt",
            "SlashingRecord",
            "VerifyingKeyCodec",
            "RunFiles",
            "RunRecord",
            // Lie on this node's disk, or are typed.
            "CeremonyKey",
            "Plan",
            "SavedText",
            "SealedSeed",
            // A core orders a shard served; its bytes go from the disk to the stream without passing the core.
            "StreamMessage$Shard",
            "StreamMessage$Refused",
            // Open a TLS link, before any core knows of it.
            "CertificateBinding",
            "Hello");

    private static final List<Class<?>> AUTHENTICATION = List.of(
            CircuitHandshake.class,
            CircuitHandshake.Pending.class,
            HopRenewal.class,
            ReplayFilter.class,
            BlindedKey.class,
            ServiceDescriptor.class);

    /** What rules of the protocol weigh. A shell passes such values on, and asks the rule. */
    private static final Set<String> GROUNDS = Set.of(
            // KeyAcceptance and ReceiptKeys: which ceremony key counts.
            "CeremonyTally.contributedToBothPhases",
            "AcceptedKey.acceptedAtNanos",
            // The cores of onion services: whom to ask.
            "DescriptorRing.directories",
            "DescriptorRing.nearest",
            "DescriptorContent.points");

    @ArchTest
    static final ArchRule ONLY_TRACING_READS_A_TRACE = noClasses()
            .that()
            .haveNameNotMatching(
                    ".*\\.(kit\\.trace\\..*|kit\\.loop\\.Traced|web\\.TraceFilter|web\\.TracedFlux)(\\$.*)?")
            .should()
            .accessTargetWhere(describe(
                    "a trace is read",
                    (JavaAccess<?> access) -> access.getTargetOwner()
                                    .getName()
                                    .matches(".*\\.TraceContext|org\\.slf4j\\.MDC|io\\.opentelemetry\\..*")
                            && !access.getName().equals("carry")))
            .because("code that cannot read a trace id cannot send it to a peer, even inside an encrypted cell");

    @ArchTest
    static final ArchRule SHELLS_HOLD_NO_CORE = noClasses().that(SHELL).should().beAssignableTo(Core.class);

    /** A shell may encode what a core gives it. */
    @ArchTest
    static final ArchRule SHELLS_READ_AND_COMPOSE_NO_MESSAGE = noShell(
            "a message is composed or decoded",
            access -> LayeringTest.PLAIN.test(access.getTargetOwner())
                    && (access.getName().startsWith("decode") || composes(access))
                    && !CARRIED.contains(nameOf(access.getTargetOwner())));

    /** A shell may make these, to give them to a core. */
    @ArchTest
    static final ArchRule SHELLS_RUN_NO_HANDSHAKE = noShell(
            "a handshake or a descriptor is worked on",
            access -> !access.getName().equals("<init>")
                    && AUTHENTICATION.stream().anyMatch(access.getTargetOwner()::isEquivalentTo));

    @ArchTest
    static final ArchRule SHELLS_DRAW_NO_LOTS = noShell("something is chosen at random", ShellRules::draws);

    @ArchTest
    static final ArchRule SHELLS_WEIGH_NO_GROUNDS =
            noShell("the grounds of a decision are read", access -> GROUNDS.contains(target(access)));

    private ShellRules() {}

    /** Otherwise a new name would end the rule unseen. */
    @ArchTest
    static void theGroundsExist(JavaClasses classes) {
        Set<String> missing = new HashSet<>(GROUNDS);
        classes.forEach(
                type -> type.getMethods().forEach(method -> missing.remove(nameOf(type) + "." + method.getName())));
        assertThat(missing).isEmpty();
    }

    private static boolean composes(JavaAccess<?> access) {
        return access.getName().equals("<init>")
                && access.getTargetOwner().getAllClassesSelfIsAssignableTo().stream()
                        .anyMatch(ShellRules::isMessage);
    }

    /** It encodes itself, or a codec does. */
    private static boolean isMessage(JavaClass type) {
        return type.tryGetMethod("encode").isPresent()
                || type.getMethodsWithParameterTypeOfSelf().stream()
                        // A library's generic encoder, such as Logback's, takes Object and would match every type.
                        .filter(method -> method.getOwner().getPackageName().startsWith("org.nonos."))
                        .anyMatch(method -> method.getName().equals("encode")
                                && method.getParameters().size() == 1);
    }

    /** Random bytes and whole longs are secrets, seeds and ids; anything else is a choice. */
    private static boolean draws(JavaAccess<?> access) {
        if (access instanceof JavaCodeUnitAccess<?> call
                && access.getTargetOwner().isAssignableTo(RandomGenerator.class)) {
            return access.getName().equals("nextLong")
                    ? !call.getTarget().getRawParameterTypes().isEmpty()
                    : access.getName().matches("next(?!Bytes).*|ints|longs|doubles");
        }
        return Set.of("Collections.shuffle", "Math.random").contains(target(access));
    }

    private static String target(JavaAccess<?> access) {
        return nameOf(access.getTargetOwner()) + "." + access.getName();
    }

    private static String nameOf(JavaClass type) {
        return type.getName().substring(type.getName().lastIndexOf('.') + 1);
    }

    private static ArchRule noShell(String what, Predicate<JavaAccess<?>> offends) {
        return noClasses()
                .that(SHELL)
                .should()
                .accessTargetWhere(describe(what, offends))
                .because("that is protocol, which belongs in the layer's plain package");
    }
}
