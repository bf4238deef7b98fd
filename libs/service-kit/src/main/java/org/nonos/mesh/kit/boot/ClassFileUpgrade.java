package org.nonos.mesh.kit.boot;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;

/**
 * For the scripts that unpack meshctl: adds stack maps to a library that was compiled for Java 5, as picocli is. JDK 25 keeps
 * classes without them out of the AOT cache, so every command would parse and verify them again.
 */
final class ClassFileUpgrade {

    private static final ClassFileVersion VERSION = ClassFileVersion.of(ClassFile.JAVA_7_VERSION, 0);

    private ClassFileUpgrade() {}

    /** @param jars unsigned libraries that depend on the JDK alone; each is replaced */
    public static void main(String... jars) throws IOException {
        for (String jar : jars) {
            rewrite(Path.of(jar));
        }
    }

    private static void rewrite(Path jar) throws IOException {
        try (URLClassLoader library = new URLClassLoader(new URL[] {jar.toUri().toURL()})) {
            ClassFile format = ClassFile.of(
                    ClassFile.StackMapsOption.GENERATE_STACK_MAPS,
                    ClassFile.ClassHierarchyResolverOption.of(
                            ClassHierarchyResolver.ofResourceParsing(library).cached()));
            JarRewriter.rewrite(
                    jar, _ -> true, (name, content) -> name.endsWith(".class") ? upgrade(format, content) : content);
        }
    }

    private static byte[] upgrade(ClassFile format, byte[] content) {
        ClassModel model = format.parse(content);
        if (model.majorVersion() >= VERSION.majorVersion()) {
            return content;
        }
        ClassTransform raiseVersion =
                (builder, part) -> builder.with(part instanceof ClassFileVersion ? VERSION : part);
        return format.transformClass(
                model, raiseVersion.andThen(ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)));
    }
}
