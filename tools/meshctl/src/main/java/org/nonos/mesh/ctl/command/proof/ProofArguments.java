package org.nonos.mesh.ctl.command.proof;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.proof.attached.ZkvmReleases;
import org.nonos.mesh.proof.formats.ProofSource;
import org.nonos.mesh.proof.formats.UserFile;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/** Reads the files that the options for proofs name, and turns refusals into failures of the command. */
final class ProofArguments {

    static final String HASH_INPUTS_HELP =
            "The positions, counted from 0, of the two public inputs that hold the halves of the"
                    + " content's SHA-256.";
    static final String PROGRAM_HELP =
            "The zkVM program, as risc0:IMAGE_ID or sp1:VKEY. The content must be the program's"
                    + " journal. If the journal contains the content's SHA-256 instead, add its position as @OFFSET.";
    static final String JOURNAL_HELP = "The journal or public values, if the proof's file does not contain them.";
    static final String RELEASES_HELP = "A JSON file that adds or revokes zkVM releases.";

    private static final Set<String> USAGE_CODES = Set.of(ProofSource.BAD_OPTIONS, "bad-hash-inputs", "bad-proof-name");

    private ProofArguments() {}

    static UserFile file(Path path) {
        try (InputStream in = Files.newInputStream(path)) {
            return new UserFile(path.toString(), in.readNBytes(UserFile.MAX_BYTES + 1));
        } catch (IOException e) {
            throw unreadable(path);
        }
    }

    static @Nullable UserFile optionalFile(@Nullable Path path) {
        return path == null ? null : file(path);
    }

    static Bytes32 sha256(Path content) {
        MessageDigest digest = Hashes.newSha256();
        try (InputStream in = new DigestInputStream(Files.newInputStream(content), digest)) {
            in.transferTo(OutputStream.nullOutputStream());
            return Bytes32.of(digest.digest());
        } catch (IOException e) {
            throw unreadable(content);
        }
    }

    static ZkvmReleases releases(@Nullable Path table) {
        if (table == null) {
            return ZkvmReleases.builtIn();
        }
        return switch (ZkvmReleases.builtIn().extendedWith(file(table).bytes())) {
            case Decoded.Ok<ZkvmReleases>(ZkvmReleases releases) -> releases;
            case Decoded.Refused<ZkvmReleases> refused ->
                throw new CtlFailure(ExitCode.CONFIG, table + " is refused: " + refused.detail());
        };
    }

    static <T> T orFail(Decoded<T> result) {
        return switch (result) {
            case Decoded.Ok<T>(T value) -> value;
            case Decoded.Refused<T>(String code, String detail) ->
                throw new CtlFailure(USAGE_CODES.contains(code) ? ExitCode.USAGE : ExitCode.FAILED, detail);
        };
    }

    private static CtlFailure unreadable(Path path) {
        return new CtlFailure(
                ExitCode.NOT_FOUND, "there is no readable file " + path + "; check the path and its permissions");
    }
}
