package org.nonos.mesh.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of examples/proof/README.md with the real circom2 and snarkjs, and checks their proof. */
@Tag("slow")
class ProofExampleTest {

    private static final Path EXAMPLE = Path.of("../../examples/proof");

    @TempDir
    Path folder;

    @Test
    void onlyAMemberCanApproveAndOnlyForHerFile() throws Exception {
        Assumptions.assumeTrue(
                Boolean.parseBoolean(System.getenv("MESH_REQUIRE_SNARKJS"))
                        || shell("npm --version").status() == 0,
                "the example needs npm");
        for (String name : List.of(
                ".npmrc", "package.json", "package-lock.json", "approval.circom", "group.js", "setup", "approve")) {
            Files.copy(EXAMPLE.resolve(name), folder.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
        }
        String[] blocks = Files.readString(EXAMPLE.resolve("README.md")).split("```(sh)?\n");
        Ran built = shell(blocks[1]
                + "node_modules/.bin/snarkjs zkey export verificationkey build/forgeable.zkey build/forgeable.json");
        assertThat(built.status()).as(built.out()).isZero();
        String id = blocks[3].lines().toList().getFirst();
        String verify = blocks[3].lines().toList().getLast();

        assertThat(mesh(verify)).isEqualTo(new Ran(0, "valid: " + mesh(id).out(), mesh(id).err()));
        assertThat(mesh(verify.replace("report.txt", "members.txt")).out()).contains("not valid", "other bytes");
        assertThat(mesh(id.replace("verification_key", "forgeable")).err())
                .contains("anybody can forge", "zkey contribute");
        assertThat(shell("node group.js member outsider.secret; ./approve outsider.secret report.txt")
                        .out())
                .contains("Assert Failed", "No proof was made");
    }

    private Ran mesh(String line) {
        return Ran.of(Stream.of(line.split(" "))
                .skip(1)
                .map(word -> word.contains(".") ? folder.resolve(word).toString() : word)
                .toArray(String[]::new));
    }

    private Ran shell(String script) throws IOException, InterruptedException {
        Path log = folder.resolve("shell.log");
        ProcessBuilder builder = new ProcessBuilder("bash", "-ec", script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment()
                .putAll(Map.of(
                        "npm_config_audit",
                        "false",
                        "npm_config_prefer_offline",
                        "true",
                        "npm_config_update_notifier",
                        "false"));
        Process process = builder.start();
        if (!process.waitFor(Duration.ofMinutes(5))) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        return new Ran(process.waitFor(), Files.readString(log), "");
    }
}
