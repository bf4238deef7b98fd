package org.nonos.mesh.capsule.runner;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.nonos.mesh.capsule.CapsuleKind;
import org.nonos.mesh.capsule.wasm.ModuleRewriter;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.capsule.zip.LocalHeaders;
import org.nonos.mesh.capsule.zip.ZipIndex;
import org.nonos.mesh.capsule.zip.ZipLimits;
import org.nonos.mesh.capsule.zip.ZipLinks;
import org.nonos.mesh.capsule.zip.ZipMember;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * A capsule's bytes, opened: a bare module, or a ZIP. Nothing is written anywhere, and a link is a file that holds its target's name.
 *
 * @param module empty for a site
 * @param files of its folder, by their paths in it
 * @param filesAndFolders also has the folders, whose paths end in a slash
 */
record CapsulePackage(
        CapsuleSettings settings,
        byte[] module,
        NavigableMap<String, byte[]> files,
        NavigableMap<String, byte[]> filesAndFolders) {

    private static final String NOT_RUNNABLE =
            "it is neither a WebAssembly module nor a folder with index.html, main.wasm or capsule.json at its top";

    /** @throws IOException with a clause for people */
    static CapsulePackage open(byte[] bytes) throws IOException {
        if (ModuleRewriter.isModule(bytes)) {
            return new CapsulePackage(
                    CapsuleSettings.usual(CapsuleKind.PROGRAM), bytes, new TreeMap<>(), new TreeMap<>());
        }
        ZipIndex zip = index(ArchiveBytes.of(bytes));
        Map<String, byte[]> byName = new HashMap<>();
        Map<String, byte[]> byPath = new HashMap<>();
        for (ZipMember member : zip.members().toList()) {
            try (InputStream in = member.openChecked(zip.archive())) {
                byte[] content = in.readAllBytes();
                byName.put(member.name(), content);
                byPath.put(member.path(), content);
            }
        }
        // An archive may list its own top folder, whose path is empty.
        byPath.remove("");
        Optional<CapsulePackage> released = asReleased(byName);
        return released.isPresent() ? released.get() : of(byPath);
    }

    private static ZipIndex index(ArchiveBytes archive) throws IOException {
        if (!ZipIndex.isZip(archive)) {
            throw new IOException(NOT_RUNNABLE);
        }
        // The salt can be fixed, because names that collide slow down only their own capsule's sandbox.
        ZipIndex zip = switch (ZipIndex.read(archive, Bytes32.ZERO, ZipLimits.RUN)) {
            case Decoded.Ok<ZipIndex>(ZipIndex read) -> read;
            case Decoded.Refused<ZipIndex> refused -> throw new IOException(refused.detail());
        };
        if (ZipLinks.isGuarded(zip)) {
            throw new IOException(
                    "it has symbolic links that a program could not follow; publish it without --keep-links");
        }
        if (!LocalHeaders.agreeWith(zip)) {
            throw new IOException("the directory of its ZIP archive does not match its files; pack it again");
        }
        return zip;
    }

    /**
     * Releases up to 0.4.0 give a module the names exactly as the archive has them. If they can find the module, it must go on seeing
     * those names, or its receipts would no longer check.
     */
    private static Optional<CapsulePackage> asReleased(Map<String, byte[]> byName) {
        try {
            return Optional.of(of(byName)).filter(it -> it.settings().kind() != CapsuleKind.SITE);
        } catch (IOException notRunnableByNames) {
            return Optional.empty();
        }
    }

    private static CapsulePackage of(Map<String, byte[]> entries) throws IOException {
        CapsuleSettings settings = settings(entries);
        byte[] module = settings.kind() == CapsuleKind.SITE ? new byte[0] : entries.get(settings.run());
        if (module == null) {
            throw new IOException("it has no file " + settings.run());
        }
        String prefix = settings.folder().isEmpty() ? "" : settings.folder() + "/";
        NavigableMap<String, byte[]> filesAndFolders = new TreeMap<>();
        entries.forEach((name, content) -> {
            if (name.startsWith(prefix)) {
                filesAndFolders.put(name.substring(prefix.length()), content);
            }
        });
        NavigableMap<String, byte[]> files = new TreeMap<>(filesAndFolders);
        files.keySet().removeIf(path -> (prefix + path).endsWith("/"));
        if (files.isEmpty()) {
            throw new IOException("it has no files in " + settings.folder());
        }
        return new CapsulePackage(settings, module, files, filesAndFolders);
    }

    private static CapsuleSettings settings(Map<String, byte[]> entries) throws IOException {
        byte[] said = entries.get(CapsuleSettings.FILE);
        if (said != null) {
            return CapsuleSettings.read(said);
        }
        if (!entries.containsKey("index.html") && !entries.containsKey(CapsuleSettings.USUAL_MODULE)) {
            throw new IOException(NOT_RUNNABLE);
        }
        return CapsuleSettings.usual(entries.containsKey("index.html") ? CapsuleKind.SITE : CapsuleKind.PROGRAM);
    }
}
