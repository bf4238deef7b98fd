package org.nonos.mesh.capsule.runner;

import com.caoccao.javet.exceptions.JavetException;
import com.caoccao.javet.interop.V8Host;
import com.caoccao.javet.interop.loader.JavetLibLoader;
import com.caoccao.javet.interop.loader.JavetLibLoadingListener;
import com.caoccao.javet.interop.options.V8RuntimeOptions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** V8's native library. A node only unpacks it; a runner loads it. */
public final class V8Library {
    private static final String FILE = "libjavet-v8-linux-x86_64.v." + JavetLibLoader.LIB_VERSION + ".so";

    /** Protection keys need system calls that {@link Confinement} refuses. A quarter of the stack is left for the JVM's frames. */
    private static final String FLAGS =
            "--no-memory-protection-keys --stack-size=" + Runner.STACK_BYTES * 3 / 4 / 1_024;

    private V8Library() {}

    /** Whether this system gets V8: only one on which a runner can be confined. */
    public static boolean isSupported() {
        return Confinement.isSupported();
    }

    /** Whether {@link #unpack} has been called with this folder. */
    public static boolean isIn(Path folder) {
        return Files.isReadable(folder.resolve(FILE));
    }

    /** Copies the library from the class path, and deletes other versions of it. */
    public static void unpack(Path folder) throws IOException {
        try (DirectoryStream<Path> earlier = Files.newDirectoryStream(Files.createDirectories(folder), "libjavet-*")) {
            for (Path file : earlier) {
                Files.delete(file);
            }
        }
        Path part = folder.resolve(FILE + ".part");
        try (InputStream library = V8Library.class.getResourceAsStream("/" + FILE)) {
            if (library == null) {
                throw new IOException(FILE + " is not on the class path");
            }
            Files.copy(library, part);
            Files.move(part, folder.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    /** Loads and starts V8, which a confined process cannot do. False if the library is missing or does not load here. */
    static boolean load(Path folder) {
        if (!isSupported() || !isIn(folder)) {
            return false;
        }
        System.setProperty(
                JavetLibLoadingListener.PROPERTY_KEY_JAVET_LIB_LOADING_TYPE,
                JavetLibLoadingListener.JAVET_LIB_LOADING_TYPE_CUSTOM);
        System.setProperty(JavetLibLoadingListener.PROPERTY_KEY_JAVET_LIB_LOADING_PATH, folder.toString());
        // Javet asks for the JVM's name, for which the JDK would look up this host in DNS.
        System.setProperty("jdk.net.hosts.file", "/dev/null");
        V8RuntimeOptions.V8_FLAGS.setCustomFlags(FLAGS);
        try {
            V8Host.getV8Instance().createV8Runtime().close();
            return true;
        } catch (JavetException | LinkageError e) {
            return false;
        }
    }
}
