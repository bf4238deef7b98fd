package org.nonos.mesh.tests.planting;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;

/**
 * Takes one guard out of the product, so that a test can show that a model notices.
 *
 * @param file the path of the source file from the repository's root, without its ending
 * @param guard occurs once in that file
 */
public record Mutation(String file, String guard, String replacement) {
    public void assertGuardIsPresent() {
        assertThat(source()).content().containsOnlyOnce(guard);
    }

    /**
     * Compiles the changed file into an empty folder, and calls a static method with the changed product. The method's signature may have
     * only types of the JDK.
     *
     * @param packages are loaded anew, and are named without {@code org.nonos.mesh}; they must include all users of the changed class
     */
    public Object call(Path classes, List<String> packages, Method method, Object... arguments)
            throws IOException, ReflectiveOperationException {
        Path changed = Files.writeString(
                classes.resolve(source().getFileName()),
                Files.readString(source()).replace(guard, replacement));
        String path = classes + File.pathSeparator + System.getProperty("java.class.path");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", path, "-d", classes.toString(), changed.toString()))
                .isZero();
        try (FaultyLoader loader = new FaultyLoader(path, packages)) {
            Method reloaded = loader.loadClass(method.getDeclaringClass().getName())
                    .getDeclaredMethod(method.getName(), method.getParameterTypes());
            reloaded.setAccessible(true);
            return reloaded.invoke(null, arguments);
        }
    }

    private Path source() {
        return Path.of("..", file + ".java");
    }
}
