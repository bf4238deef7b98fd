package org.nonos.mesh.capsule.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.nonos.mesh.capsule.Engine;
import org.nonos.mesh.capsule.Invocation;
import org.nonos.mesh.capsule.RunProfile;
import org.nonos.mesh.capsule.SandboxMessage;

/** Loads V8 into the JVM of the tests. Their threads have less stack than a runner's, so modules must not recurse deeply here. */
final class TestEngines {
    static final boolean HAS_V8 = load();

    /** Those that this system has. */
    static final List<Engine> ALL = HAS_V8
            ? List.of(Engine.NATIVE, Engine.BYTECODE, Engine.INTERPRETER)
            : List.of(Engine.BYTECODE, Engine.INTERPRETER);

    private TestEngines() {}

    private static boolean load() {
        if (!V8Library.isSupported()) {
            return false;
        }
        Path folder = Path.of("target", "v8").toAbsolutePath();
        try {
            V8Library.unpack(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        assertThat(V8Library.load(folder)).as("V8 loads").isTrue();
        return true;
    }

    static void assumeV8() {
        assumeTrue(HAS_V8, "skipped without V8, which needs Linux on x86-64");
    }

    static PreparedModule prepared(byte[] capsule) throws IOException {
        return new PreparedModule(CapsulePackage.open(capsule), HAS_V8);
    }

    /** In profile 2. */
    static SandboxMessage.Ended run(PreparedModule module, Engine engine, String... arguments) {
        return module.run(
                new SandboxMessage.Run(Invocation.of(List.of(arguments)).in(RunProfile.V2), new byte[0], engine));
    }
}
