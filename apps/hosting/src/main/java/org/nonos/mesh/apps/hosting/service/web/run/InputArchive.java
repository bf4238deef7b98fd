package org.nonos.mesh.apps.hosting.service.web.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.capsule.RunFiles;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.protocol.wire.Decoded;

/** A run's inputs as a tar archive: the file {@code stdin} and the folder {@code in}, both optional. */
record InputArchive(byte[] stdin, RunFiles files) {
    private static final String STDIN = "stdin";
    private static final String FOLDER = "in/";

    /** @throws CallFailure that says what is wrong with it */
    static InputArchive read(byte[] archive) {
        Map<String, byte[]> entries = entries(archive);
        byte[] stdin = Objects.requireNonNullElse(entries.remove(STDIN), new byte[0]);
        entries.keySet().removeAll(Set.of("", FOLDER));
        Map<String, byte[]> files = new HashMap<>();
        entries.forEach((name, content) -> {
            if (!name.startsWith(FOLDER)) {
                throw refusal("it may hold only a file named \"stdin\" and a folder named \"in\"");
            }
            files.put(name.substring(FOLDER.length()), content);
        });
        return switch (RunFiles.of(files)) {
            case Decoded.Ok<RunFiles>(RunFiles valid) -> new InputArchive(stdin, valid);
            case Decoded.Refused<RunFiles>(String _, String detail) -> throw refusal(detail);
        };
    }

    private static Map<String, byte[]> entries(byte[] archive) {
        Map<String, byte[]> entries = new HashMap<>();
        try (TarArchiveInputStream tar = new TarArchiveInputStream(new ByteArrayInputStream(archive), UTF_8.name())) {
            if (archive.length % TarConstants.DEFAULT_RCDSIZE != 0) {
                throw new EOFException();
            }
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                boolean plain =
                        entry.getLinkFlag() == TarConstants.LF_NORMAL || entry.getLinkFlag() == TarConstants.LF_OLDNORM;
                if (entry.isSparse() || !(plain || entry.isDirectory())) {
                    throw refusal("it holds a link, a device or a sparse file");
                }
                String name = entry.getName().replaceFirst("/$", "") + (entry.isDirectory() ? "/" : "");
                if (entries.put(name.replaceFirst("^\\./", ""), tar.readAllBytes()) != null) {
                    throw refusal("it holds a name twice");
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            throw refusal("it is not a complete, uncompressed tar archive");
        }
        return entries;
    }

    private static CallFailure refusal(String why) {
        return CallFailure.badRequest(ErrorCodes.BAD_REQUEST, "The archive of input files is refused: " + why + ".");
    }
}
