package org.nonos.mesh.capsule.runner;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.nonos.mesh.capsule.CapsuleKind;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.capsule.wasm.ModuleRewriter;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.capsule.zip.ZipIndex;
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
    private static final int MOST_ENTRIES = 10_000;

    /** @throws IOException with a clause for people */
    static CapsulePackage open(byte[] bytes) throws IOException {
        if (ModuleRewriter.isModule(bytes)) {
            return new CapsulePackage(
                    CapsuleSettings.usual(CapsuleKind.PROGRAM), bytes, new TreeMap<>(), new TreeMap<>());
        }
        Map<String, byte[]> entries = unpack(bytes);
        CapsuleSettings settings = settings(entries);
        requireSameInDirectory(ArchiveBytes.of(bytes), entries);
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
                    throw new IOException("its file " + name + " appears twice, or has a path outside the archive");
                }
            }
        }
        return entries;
    }

    /**
     * Runs use the local headers, and receipts depend on that. Whoever inspects a capsule sees its central directory, which must
     * not show another program than the one that runs.
     */
    private static void requireSameInDirectory(ArchiveBytes archive, Map<String, byte[]> entries) throws IOException {
        // No salt: names that collide slow down only their own capsule's sandbox.
        ZipIndex index = switch (ZipIndex.read(archive, Bytes32.ZERO)) {
            case Decoded.Ok<ZipIndex>(ZipIndex read) -> read;
            case Decoded.Refused<ZipIndex> refused -> throw new IOException(refused.detail());
        };
        for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
            Optional<ZipMember> member = index.find(entry.getKey());
            if (index.size() != entries.size() || member.isEmpty() || !holds(archive, member.get(), entry.getValue())) {
                throw new IOException("the directory of its ZIP archive does not match its files; pack it again");
            }
        }
    }

    private static boolean holds(ArchiveBytes archive, ZipMember member, byte[] content) throws IOException {
        byte[] piece = new byte[Math.min(content.length, 64 * 1024)];
        try (InputStream in = member.open(archive, 0, member.bytes())) {
            for (int at = 0; at < content.length; at += piece.length) {
                int got = in.readNBytes(piece, 0, piece.length);
                if (!Arrays.equals(piece, 0, got, content, at, Math.min(content.length, at + piece.length))) {
                    return false;
                }
            }
        }
        return member.bytes() == content.length;
    }
}
