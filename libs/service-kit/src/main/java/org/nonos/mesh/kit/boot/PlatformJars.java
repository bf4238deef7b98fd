package org.nonos.mesh.kit.boot;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.zip.Deflater;

/** For the scripts that make packages and images: removes the native libraries of other platforms from jars. */
final class PlatformJars {

    private static final Pattern NATIVE = Pattern.compile("\\.(so|dll|dylib|jnilib)$");

    /** How the libraries that we use spell each platform in their paths. Both Linux packages need glibc. */
    private static final Map<String, String> PATHS = Map.of(
            "linux-x86_64", "(linux|epoll)[/_-](x86_64|amd64)",
            "linux-aarch64", "(linux|epoll)[/_-](aarch_?64|arm64|armv8_64)",
            "windows-x86_64", "windows[/_-](x86_64|amd64)",
            "macos", "(mac|macos|osx|darwin)[/_-](x86[_-]64|aarch_?64|arm64)",
            "none", "^$");

    private PlatformJars() {}

    /**
     * With {@code -Duncompressed=true} all jars are rewritten without compression: an archive compresses whole jars far better than a
     * jar does its single classes.
     *
     * @param arguments the platform, then unsigned jars
     */
    public static void main(String... arguments) throws IOException {
        for (String jar : List.of(arguments).subList(1, arguments.length)) {
            trim(Path.of(jar), arguments[0], Boolean.getBoolean("uncompressed"));
        }
    }

    static void trim(Path jar, String platform, boolean uncompressed) throws IOException {
        String paths = PATHS.get(platform);
        if (paths == null) {
            throw new IllegalArgumentException(
                    "there is no platform " + platform + "; choose one of " + PATHS.keySet());
        }
        Pattern own = Pattern.compile(paths, Pattern.CASE_INSENSITIVE);
        Predicate<JarEntry> keep = entry -> !NATIVE.matcher(entry.getName()).find()
                || own.matcher(entry.getName()).find();
        try (JarFile file = new JarFile(jar.toFile(), false)) {
            if (!uncompressed && file.stream().allMatch(keep)) {
                return;
            }
        }
        JarRewriter.rewrite(
                jar,
                keep,
                (_, content) -> content,
                uncompressed ? Deflater.NO_COMPRESSION : Deflater.DEFAULT_COMPRESSION);
    }
}
