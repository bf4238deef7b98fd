package org.nonos.mesh.gateway.service.radio;

import com.fazecast.jSerialComm.SerialPort;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.SymbolLookup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.UUID;
import org.springframework.util.FileSystemUtils;

/**
 * Loads jSerialComm's native library from a private folder. By itself, jSerialComm uses a fixed name in the shared temporary
 * folder: it runs whatever library lies there, and deletes what lies beside it, following symbolic links.
 */
final class SerialLibrary {

    private static final String LIBRARY_PATH = "jSerialComm.library.path";
    private static boolean loaded;

    private SerialLibrary() {}

    /** To be called before any use of {@link SerialPort}, whose static initialiser does the loading. */
    static synchronized void load() throws IOException {
        if (loaded) {
            return;
        }
        // It cleans up wherever its library comes from; this points it at a folder that does not exist.
        System.setProperty("fazecast.jSerialComm.appid", UUID.randomUUID().toString());
        if (System.getProperty(LIBRARY_PATH) == null) {
            loadBundled(Path.of(System.getProperty("mesh.native-dir", System.getProperty("java.io.tmpdir"))));
        }
        loaded = true;
    }

    private static void loadBundled(Path parent) throws IOException {
        Path folder;
        try {
            folder = Files.createTempDirectory(parent, "mesh-serial");
        } catch (IOException e) {
            throw new IOException(cannotLoad(parent), e);
        }
        try {
            for (String resource : resources(System.getProperty("os.name"), System.getProperty("os.arch"))) {
                if (unpack(resource, folder)) {
                    System.setProperty(LIBRARY_PATH, folder.toString());
                    String _ = SerialPort.getVersion();
                    return;
                }
            }
            throw new IOException(cannotLoad(parent));
        } finally {
            FileSystemUtils.deleteRecursively(folder.toFile());
        }
    }

    private static String cannotLoad(Path parent) {
        return "the library for serial lines cannot be loaded from " + parent
                + "; set -Dmesh.native-dir to a folder that allows writing and execution";
    }

    /** The builds in the jar that may fit a platform. */
    static List<String> resources(String os, String architecture) {
        String path = os.startsWith("Windows")
                ? "/Windows/*/jSerialComm.dll"
                : os.startsWith("Mac") ? "/OSX/*/libjSerialComm.jnilib" : "/" + os + "/*/libjSerialComm.so";
        List<String> builds = switch (architecture) {
            case "amd64", "x86_64" -> List.of("x86_64", "amd64");
            case "aarch64" -> List.of("armv8_64", "aarch64", "arm64");
            case "arm" -> List.of("armv7hf", "armv6hf", "armv5");
            case "i386" -> List.of("x86");
            default -> List.of(architecture);
        };
        return builds.stream().map(build -> path.replace("*", build)).toList();
    }

    /** Whether this build loads here. That is tried first, since jSerialComm would fall back on the shared folder. */
    @SuppressWarnings("restricted")
    private static boolean unpack(String resource, Path folder) throws IOException {
        Path file = folder.resolve(resource.substring(resource.lastIndexOf('/') + 1));
        try (InputStream packed = SerialPort.class.getResourceAsStream(resource);
                Arena trial = Arena.ofConfined()) {
            if (packed == null) {
                return false;
            }
            Files.copy(packed, file, StandardCopyOption.REPLACE_EXISTING);
            SymbolLookup _ = SymbolLookup.libraryLookup(file, trial);
            return true;
        } catch (IllegalArgumentException notLoadable) {
            return false;
        }
    }
}
