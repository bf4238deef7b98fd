package org.nonos.mesh.capsule.runner;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.nonos.mesh.capsule.CapsuleKind;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.capsule.wasm.ModuleRewriter;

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
    private static final int MOST_ENTRIES = 10_000;

    /** @throws IOException with a clause for people */
    static CapsulePackage open(byte[] bytes) throws IOException {
        if (ModuleRewriter.isModule(bytes)) {
            return new CapsulePackage(
                    CapsuleSettings.usual(CapsuleKind.PROGRAM), bytes, new TreeMap<>(), new TreeMap<>());
        }
        Map<String, byte[]> entries = unpack(bytes);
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
            throw new IOException(
                    "it is neither a WebAssembly module nor a folder with index.html, main.wasm or capsule.json at its top");
        }
        return CapsuleSettings.usual(entries.containsKey("index.html") ? CapsuleKind.SITE : CapsuleKind.PROGRAM);
    }

    private static Map<String, byte[]> unpack(byte[] bytes) throws IOException {
        Map<String, byte[]> entries = new HashMap<>();
        int left = SandboxMessage.MOST_CAPSULE_BYTES;
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                String name = entry.getName();
                byte[] content = zip.readNBytes(left + 1);
                left -= content.length;
                if (left < 0 || entries.size() == MOST_ENTRIES) {
                    throw new IOException("it holds more than 64 MiB, or more than " + MOST_ENTRIES + " files");
                }
                if (name.startsWith("/")
                        || List.of(name.split("/")).contains("..")
                        || entries.put(name, content) != null) {
                    throw new IOException("its file " + name + " is there twice, or lies outside it");
                }
            }
        }
        return entries;
    }
}
