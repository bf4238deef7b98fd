package org.nonos.mesh.apps.hosting.service.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.capsule.CapsuleKind;
import org.nonos.mesh.capsule.Engine;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.kit.health.Finding;

class SandboxPoolTest extends WithFakeRunners {
    private void use(int number) {
        pool.describe(capsule(number)).block(TIMEOUT);
    }

    @Test
    void aSandboxIsReusedUntilTenOthersWereUsedAfterIt() {
        IntStream.range(0, 10).forEach(this::use);
        use(0);
        assertThat(started).hasValue(10);
        use(10);
        assertThat(pool.capsuleIds()).hasSize(10).contains(capsule(0)).doesNotContain(capsule(1));
    }

    @Test
    void aSandboxAtWorkIsNeverEvicted() {
        result = Optional.empty();
        SandboxMessage run = new SandboxMessage.Run(PLAIN, new byte[0], Engine.QUICKEST);
        for (int i = 0; i < 10; i++) {
            use(i);
            pool.ask(capsule(i), run, TIMEOUT).subscribe();
        }
        assertRefused(ErrorCodes.LAYER_BUSY, () -> use(10));
        pool.kill(capsule(3));
        use(10);
        assertThat(pool.capsuleIds()).hasSize(10).contains(capsule(10));
    }

    @Test
    @Tag("slow")
    void aRunnerThatDoesNotStartIsAFindingUntilOneDoes() {
        runnersStart = false;
        assertRefused(ErrorCodes.LAYER_UNAVAILABLE, () -> use(0));
        assertThat(findings.standing()).map(Finding::code).containsExactly("GATEWAY-RUNTIME-UNAVAILABLE");
        runnersStart = true;
        use(0);
        assertThat(findings.standing()).isEmpty();
    }

    @Test
    void anUnconfinedRunnerIsAFinding() {
        opened = new SandboxMessage.Opened(CapsuleKind.PROGRAM, false, false, 1, false);
        use(0);
        assertThat(findings.standing()).map(Finding::code).containsExactly("GATEWAY-RUNTIME-UNCONFINED");
    }

    @Test
    void aCapsuleThatDoesNotOpenIsRefusedWithTheReasonAndKeepsNoSlot() {
        opened = new SandboxMessage.Failed("it has no module");
        assertThatThrownBy(() -> use(0)).hasMessage("The capsule cannot be run: it has no module.");
        pool.sweep();
        assertThat(pool.size()).isZero();
    }

    @Test
    void aContainerOrARequiredProofTakesThePlaceOfConsent() {
        SandboxMessage.Opened unconfined = new SandboxMessage.Opened(CapsuleKind.WEB, false, false, 1, false);

        assertRefused(ErrorCodes.NEEDS_PERMISSION, () -> pool.requireConfinement(unconfined, ""));
        assertThat(pool.permissions(unconfined)).containsExactly("unconfined");
        newPool(true, List.of()).requireConfinement(unconfined, "");
        newPool(false, List.of("groth16:" + "a".repeat(64) + "@1,2")).requireConfinement(unconfined, "");
    }
}
