package org.nonos.mesh.ctl.approval;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.nonos.mesh.approval.ApprovalRefusal;
import org.nonos.mesh.approval.ApprovalRequest;
import org.nonos.mesh.approval.Armor;
import org.nonos.mesh.approval.PolicyChain;
import org.nonos.mesh.approval.PolicyProposal;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.file.Target;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.proof.bls.G1Point;
import org.nonos.mesh.protocol.text.SavedText;
import org.nonos.mesh.protocol.wire.Decoded;

/** Reads and writes keys, policies, requests and approvals. Each failure is a {@link CtlFailure} that names the file. */
public final class ApprovalFiles {

    /** A request lists the files of its release, and this is room for the longest list that {@link ReleaseCopy} makes, even in UTF-16. */
    private static final int MAX_BYTES = 48 << 20;

    private ApprovalFiles() {}

    /** Holds a file's text, which may be a secret. The file is read only once, because it may be a pipe. */
    public record Loaded(Path path, String text) {

        public Armor kind() {
            return Armor.of(text)
                    .orElseThrow(() -> new CtlFailure(ExitCode.UNPROVEN, path + " is not a file of mesh approval"));
        }

        public <T> T as(Armor kind, Function<byte[], Decoded<T>> decoder) {
            return refusing(() -> ApprovalRefusal.valueOf(kind.unwrap(text).then(decoder), path.toString()));
        }

        public PublicBytes publicKey() {
            return as(Armor.PUBLIC_KEY, bytes -> G1Point.decode(bytes).then(_ -> Decoded.ok(PublicBytes.of(bytes))));
        }

        public PolicyChain policy() {
            return verified(as(Armor.POLICY, PolicyChain::decode), it -> it);
        }

        public PolicyProposal proposal() {
            return verified(as(Armor.PROPOSAL, PolicyProposal::decode), PolicyProposal::chain);
        }

        public ApprovalRequest request() {
            return verified(
                    as(Armor.REQUEST, ApprovalRequest::decode),
                    it -> it.unsigned().chain());
        }

        private static <T> T verified(T value, Function<T, PolicyChain> chain) {
            check(chain.apply(value)::verify);
            return value;
        }

        @Override
        public String toString() {
            return path.toString();
        }
    }

    public static Loaded load(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES);
            return new Loaded(file, SavedText.read(bytes, why -> new CtlFailure(ExitCode.UNPROVEN, file + " " + why)));
        } catch (IOException e) {
            throw FileTrouble.reading(file, e);
        }
    }

    /** Replaces only a file of the same kind, so that a slip of the output's name cannot destroy a key or the policy. */
    public static void write(Path file, Armor kind, byte[] body) {
        if (!Target.isStream(file)
                && file.toFile().length() > 0
                && Files.isRegularFile(file)
                && !Armor.of(load(file).text()).equals(Optional.of(kind))) {
            throw new CtlFailure(ExitCode.FAILED, file + " exists and holds something else; choose another name");
        }
        Target.of(file).save(new ByteArrayInputStream(kind.wrap(body).getBytes(US_ASCII)), _ -> {});
    }

    /** Gives a refusal of the library the exit status of an unmet requirement. */
    public static <T> T refusing(Supplier<T> work) {
        try {
            return work.get();
        } catch (ApprovalRefusal e) {
            throw new CtlFailure(ExitCode.UNPROVEN, e.clause());
        }
    }

    public static void check(Runnable check) {
        refusing(() -> {
            check.run();
            return true;
        });
    }
}
