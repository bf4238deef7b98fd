package org.nonos.mesh.tests.acceptance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Hands tests five linked nodes that are started once for all test classes: a start costs seconds. */
final class SharedMesh implements ParameterResolver, AfterTestExecutionCallback {

    static final int NODES = 5;

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TestMesh.class && isUsedBy(context);
    }

    @Override
    public TestMesh resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return store(context).computeIfAbsent(TestMesh.class, key -> started(), TestMesh.class);
    }

    static void stop(ExtensionContext context) {
        TestMesh mesh = store(context).remove(TestMesh.class, TestMesh.class);
        if (mesh != null) {
            mesh.close();
        }
    }

    @Override
    public void afterTestExecution(ExtensionContext context) throws IOException {
        if (context.getExecutionException().isPresent()
                && isUsedBy(context)
                && store(context).get(TestMesh.class) instanceof TestMesh mesh) {
            mesh.tellLogs();
        }
    }

    private static boolean isUsedBy(ExtensionContext context) {
        return Schedule.sharesMesh(context.getRequiredTestClass());
    }

    private static ExtensionContext.Store store(ExtensionContext context) {
        return context.getRoot().getStore(ExtensionContext.Namespace.create(SharedMesh.class));
    }

    private static TestMesh started() {
        try {
            // Groth16 makes a start much slower, so only the two nodes of PageIT's ceremony have it.
            TestMesh mesh = TestMesh.of(NODES)
                    .processes(CaptureIT.SERVER)
                    .settings(number ->
                            number == 2 || number == 3 ? List.of("--mesh.proof.groth16.enabled=true") : List.of())
                    .start();
            mesh.awaitLinked();
            mesh.awaitMapped();
            return mesh;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
