package org.nonos.mesh.ctl.run;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * For the scripts that unpack meshctl: adds stack maps to a library that was compiled for Java 5, as picocli is. JDK 25 keeps
 * classes without them out of the AOT cache, so every command would parse and verify them again.
 */
public final class ClassFileUpgrade {

    private static final ClassFileVersion VERSION = ClassFileVersion.of(ClassFile.JAVA_7_VERSION, 0);

    private ClassFileUpgrade() {}

    /** @param jars unsigned libraries that depend on the JDK alone; each is replaced */
    public static void main(String... jars) throws IOException {
        for (String jar : jars) {
            Path copy = Path.of(jar + ".upgraded");
            copy(Path.of(jar), copy);
            Files.move(copy, Path.of(jar), StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private static void copy(Path jar, Path copy) throws IOException {
        try (URLClassLoader library = new URLClassLoader(new URL[] {jar.toUri().toURL()});
                ZipInputStream in = new ZipInputStream(Files.newInputStream(jar));
                ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(copy))) {
            ClassFile format = ClassFile.of(
                    ClassFile.StackMapsOption.GENERATE_STACK_MAPS,
                    ClassFile.ClassHierarchyResolverOption.of(
                            ClassHierarchyResolver.ofResourceParsing(library).cached()));
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                ZipEntry copied = new ZipEntry(entry.getName());
                copied.setTime(entry.getTime());
                out.putNextEntry(copied);
                byte[] content = in.readAllBytes();
                out.write(entry.getName().endsWith(".class") ? upgrade(format, content) : content);
            }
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
