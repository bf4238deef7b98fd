package org.nonos.mesh.gateway.service.realm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.gateway.realm.RealmGate;
import org.nonos.mesh.gateway.realm.TestKeys;
import org.nonos.mesh.gateway.service.key.SecretGuard;
import org.nonos.mesh.kit.boot.MeshProperties;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.protocol.realm.RealmKeys;

class RealmKeyFileTest {

    private final List<RealmKeys> applied = new ArrayList<>();
    private final Path folder;
    private final Path file;
    private final KeyFileWatch watch;

    RealmKeyFileTest(@TempDir Path folder) {
        this.folder = folder;
        this.file = folder.resolve("key");
        this.watch = new KeyFileWatch(new RealmKeyFile(file), TestKeys.keys(1), applied::add);
    }

    @Test
    void anUnusableFileStopsTheStartWithItsCause() throws IOException {
        assertStartFails(file, "does not exist");
        assertStartFails(folder, "is a folder");
        assertStartFails(Files.writeString(file, ""), "contains no key");
        assertStartFails(Files.writeString(file, "0".repeat(64)), "weak key in line 1");
        assertStartFails(Path.of(TestKeys.file(1).strip()), "the key itself");
    }

    @Test
    void aNodeThatWasClosedOpensOnlyOnceItsMarkIsDeleted() throws IOException {
        Files.createDirectory(folder.resolve("gateway"));
        RealmKeyFile.mark(settings(file));
        assertStartFails(null, "has run in a closed mesh");
        Files.delete(folder.resolve("gateway/closed"));
        assertThat(RealmKeyFile.atStart(settings(null))).isEqualTo(RealmKeys.NONE);
    }

    @Test
    void aFileThatIsHalfWrittenRemovesNoKey() throws IOException {
        for (String text : List.of("", TestKeys.file(2), TestKeys.file(2, 1), TestKeys.file(2, 1))) {
            Files.writeString(file, text);
            watch.poll();
            assertThat(watch.problem()).isEmpty();
        }
        assertThat(applied).containsExactly(TestKeys.keys(2, 1));
    }

    @Test
    void aFileThatVanishesIsReportedAndLeavesTheKeys() throws IOException {
        settle();
        assertThat(watch.problem().orElseThrow()).contains("does not exist");
        Files.writeString(file, TestKeys.file(1));
        settle();
        assertThat(watch.problem()).isEmpty();
        assertThat(applied).isEmpty();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theSwappedLinksOfAKubernetesSecretAreFollowed() throws IOException {
        Files.createSymbolicLink(file, Path.of("..data/key"));
        for (int key : List.of(2, 3)) {
            Path version = Files.createDirectory(folder.resolve(".." + key));
            Files.writeString(version.resolve("key"), TestKeys.file(key));
            Files.move(
                    Files.createSymbolicLink(folder.resolve("..next"), version),
                    folder.resolve("..data"),
                    StandardCopyOption.ATOMIC_MOVE);
            settle();
        }
        assertThat(applied).containsExactly(TestKeys.keys(2), TestKeys.keys(3));
    }

    @Test
    void aKeyThatIsAddedLaterCannotBePublishedWithAnyToken() throws IOException {
        String passphrase = "a passphrase of some length";
        RealmGate gate = TestKeys.gate(1);
        SecretGuard guard = SecretGuard.of(
                Map.of(Files.writeString(file, passphrase), "the passphrase"),
                gate::keys,
                List::of,
                new SecureRandom());
        String content = "KEY=" + TestKeys.file(2);
        guard.check("It", content);
        gate.replace(TestKeys.keys(1, 2));
        for (SecretGuard each : List.of(guard, guard.withoutGuessable())) {
            assertThatThrownBy(() -> each.check("It", content)).hasMessageContaining("realm key");
        }
        assertThatThrownBy(() -> guard.check("It", "with " + passphrase)).hasMessageContaining("the passphrase");
        guard.withoutGuessable().check("It", passphrase);
    }

    private void settle() {
        watch.poll();
        watch.poll();
    }

    private MeshProperties settings(Path keyFile) {
        return new MeshProperties(folder, "test", 60, keyFile);
    }

    private void assertStartFails(Path keyFile, String cause) {
        assertThatThrownBy(() -> RealmKeyFile.atStart(settings(keyFile)))
                .isInstanceOf(OperatorError.class)
                .hasMessageContaining(cause)
                .hasMessageNotContaining(TestKeys.file(1).strip());
    }

    @Test
    void aKeyThatIsJoinedToTheOneInUseIsRefusedAlsoAtTheNextStart() throws IOException {
        Files.createDirectory(folder.resolve("gateway"));
        try (KeyFileWatch running =
                new KeyFileWatch(new RealmKeyFile(file, settings(file)), TestKeys.keys(1), applied::add)) {
            Files.writeString(file, TestKeys.file(2).strip() + TestKeys.file(1));
            running.poll();
            running.poll();

            assertThat(running.problem().orElseThrow()).contains("two keys in one line");
        }
        assertThat(applied).isEmpty();
        assertStartFails(file, "two keys in one line");
    }
}
