package org.nonos.mesh.fuzz;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.proof.attached.AttachedProof;
import org.nonos.mesh.proof.attached.AttachedProofVerifier;
import org.nonos.mesh.proof.attached.CircuitProof;
import org.nonos.mesh.proof.attached.ProofName;
import org.nonos.mesh.proof.attached.TrapdoorKey;
import org.nonos.mesh.proof.attached.Zkvm;
import org.nonos.mesh.proof.attached.ZkvmReleases;
import org.nonos.mesh.proof.attached.ZkvmSeal;
import org.nonos.mesh.proof.bn254.Bn254;
import org.nonos.mesh.proof.formats.CircuitFiles;
import org.nonos.mesh.proof.formats.ProofSource;
import org.nonos.mesh.proof.formats.UserFile;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/** These targets cover users' own proofs: their encoding, their names, the provers' files and the table of releases. */
final class UserProofTargets {

    /** Arithmetic over BN254 allocates short-lived numbers, about 10 MB for a proof under a new key. */
    private static final Bound CURVE = new Bound(64 * 1_024 * 1_024, 512);

    private static final int MAX_BYTES = 4_096;
    private static final TrapdoorKey KEY = TrapdoorKey.fromSeed(1);
    private static final Bytes32 CONTENT = Hashes.sha256();
    private static final AttachedProof PROOF = KEY.prove(CONTENT);
    private static final byte[] POINTS = PROOF.equation().points().toArray();
    private static final String PROGRAM = "risc0:" + CONTENT.hex() + "@0";

    private UserProofTargets() {}

    static List<Target<?>> all() {
        AttachedProofVerifier verifier = new AttachedProofVerifier();
        return List.of(
                Target.of(
                                "user-proof-encoding",
                                MAX_BYTES,
                                bytes -> AttachedProof.decode(bytes),
                                "AttachedProof.decode",
                                "AttachedProof.ofProgram",
                                "Binding.read",
                                "CircuitKey.read")
                        .holding(Oracle.canonical(AttachedProof::encode))
                        .within(Bound.TEXT)
                        .seededWith(PROOF.encode(), programProof()),
                Target.of(
                                "user-proof-verdict",
                                MAX_BYTES,
                                bytes -> AttachedProof.decode(bytes).then(verifier::verify),
                                "G1.decode",
                                "G2.decode",
                                "Coordinates.decode")
                        .holding(Oracle.nothingBut(List.of(PROOF.encode())))
                        .within(CURVE)
                        .seededWith(PROOF.encode()),
                Target.of(
                                "user-proof-name",
                                256,
                                bytes -> ProofName.parse(new String(bytes, StandardCharsets.UTF_8)),
                                "ProofName.parse",
                                "FixedValueSyntax.parse",
                                "HashInputs.parse")
                        .holding(Oracle.settles(name -> utf8(name.toString())))
                        .seededWith(
                                utf8(KEY.name().toString()),
                                utf8(PROGRAM),
                                utf8(KEY.name() + "+0=1+3=0xff"),
                                utf8(PROGRAM + "+32=01ff")),
                Target.of(
                                "user-proof-releases",
                                MAX_BYTES,
                                ZkvmReleases.builtIn()::extendedWith,
                                "ZkvmReleases.extendedWith",
                                "ReleaseFile.read",
                                "JsonReader.parse")
                        .within(new Bound(64 * 1_024, 128))
                        .seededWith(releases()),
                Target.of(
                                "user-proof-key-file",
                                MAX_BYTES,
                                bytes -> CircuitFiles.readKey(file(bytes)),
                                "G1.decompress",
                                "G2.decompress",
                                "Decimals.number")
                        .within(CURVE)
                        .seededWith(utf8(KEY.keyJson()), gnarkKey()),
                circuitFiles(),
                Target.of("user-proof-zkvm-file", MAX_BYTES, UserProofTargets::readZkvmFile, "Sp1SavedProof.read")
                        .within(CURVE)
                        .seededWith(receipt(), fixture(), savedProof()));
    }

    /** The input takes the place of the proof, and then that of the public inputs. */
    private static Target<?> circuitFiles() {
        UserFile key = file(utf8(KEY.keyJson()));
        UserFile inputs = file(utf8(KEY.inputsJson(CONTENT)));
        ByteWriter witness = new ByteWriter().u32(3).u32(0).u32(3);
        PROOF.inputs().forEach(input -> witness.bytes(Bn254.bytes(input)));
        Decoder<AttachedProof> decoder = bytes -> {
            Decoded<CircuitProof> asProof = CircuitFiles.read(key, file(bytes), inputs, "");
            return (asProof.isOk() ? asProof : CircuitFiles.read(key, file(POINTS), file(bytes), ""))
                    .then(proof -> ProofSource.bind(proof, "1,2", CONTENT));
        };
        return Target.of("user-proof-circuit-files", MAX_BYTES, decoder, "CircuitFiles.read", "ProofSource.bind")
                .within(CURVE)
                .seededWith(
                        utf8(KEY.proofJson(CONTENT)),
                        Arrays.copyOf(POINTS, 324),
                        witness.toArray(),
                        arkworksProof(),
                        Arrays.copyOf(POINTS, 352),
                        proofText("[%s,%s],[[%s,%s],[%s,%s]],[%s,%s],[1,2,3]"),
                        proofText(
                                "{'scheme':'g16','proof':{'a':[%s,%s],'b':[[%s,%s],[%s,%s]],'c':[%s,%s]},'inputs':[1]}"),
                        proofText(
                                "{'Ar':{'X':%s,'Y':%s},'Bs':{'X':{'A1':%s,'A0':%s},'Y':{'A1':%s,'A0':%s}},'Krs':{'X':%s,'Y':%s}}"));
    }

    /** Fills the proof's eight numbers into a template. */
    private static byte[] proofText(String template) {
        return utf8(template.replace('\'', '"')
                .formatted(IntStream.range(0, 8)
                        .mapToObj(i -> new BigInteger(1, POINTS, 32 * i, 32))
                        .toArray()));
    }

    private static byte[] arkworksProof() {
        ByteWriter out = new ByteWriter();
        IntStream.of(0, 1, 3, 2, 5, 4, 6, 7)
                .forEach(word -> IntStream.range(0, 32).forEach(i -> out.u8(POINTS[32 * word + 31 - i] & 0xff)));
        return out.toArray();
    }

    /** We cannot prove under the makers' keys, so a file counts as read when only its equation fails. */
    private static Decoded<Boolean> readZkvmFile(byte[] bytes) {
        Decoded<AttachedProof> verdict =
                new ProofSource(file(bytes), null, null, null, null, null).verifyJournal(ZkvmReleases.builtIn());
        if (verdict.isOk()) {
            throw new Finding("accepts a proof that no zkVM made");
        }
        return verdict.refusalCode().equals(AttachedProofVerifier.FALSE_PROOF)
                ? Decoded.ok(true)
                : Decoded.refused(verdict.refusalCode(), "");
    }

    private static byte[] programProof() {
        ZkvmSeal seal = new ZkvmSeal(
                1, TrapdoorKey.fromSeed(2, 5).key(), List.of(CONTENT, Bytes32.ZERO), PublicBytes.of(POINTS));
        ProofName.OfProgram name = new ProofName.OfProgram(Zkvm.RISC0, CONTENT, OptionalInt.of(0));
        return AttachedProof.ofProgram(name, seal, CONTENT.toArray(), CONTENT)
                .asOptional()
                .orElseThrow()
                .encode();
    }

    private static byte[] releases() {
        return utf8("""
                [{"zkvm": "sp1", "release": "7", "prefix": "00000007", "key": "%s"},
                 {"zkvm": "sp1", "release": "8", "prefix": "00000008", "keyOf": "4388a21c", "recursionRoot": "%s"},
                 {"zkvm": "risc0", "release": "3.0", "prefix": "73c457ba", "revoked": "it is a test"}]
                """.formatted(
                HexFormat.of().formatHex(TrapdoorKey.fromSeed(3, 2).key().encode()), CONTENT.hex()));
    }

    private static byte[] gnarkKey() {
        byte[] g1 = Arrays.copyOf(POINTS, 32);
        byte[] g2 = Arrays.copyOfRange(POINTS, 64, 128);
        g1[0] |= (byte) 0x80;
        g2[0] |= (byte) 0xc0;
        return new ByteWriter()
                .bytes(g1)
                .bytes(g1)
                .bytes(g2)
                .bytes(g2)
                .bytes(g1)
                .bytes(g2)
                .u32(1)
                .bytes(g1)
                .i64(0)
                .toArray();
    }

    private static byte[] receipt() {
        return utf8("""
                {"inner": {"Groth16": {"seal": %s, "verifier_parameters": [3126314099,0,0,0,0,0,0,0],
                 "claim": {"Value": {"pre": {"Value": {"pc": 4, "merkle_root": [1,2,3,4,5,6,7,8]}}, "exit_code": {"Halted": 0}}}}},
                 "journal": {"bytes": [1]}}
                """.formatted(IntStream.range(0, POINTS.length)
                .mapToObj(i -> POINTS[i] & 0xff)
                .toList()));
    }

    private static byte[] fixture() {
        return utf8("{\"vkey\": \"%s\", \"publicValues\": \"0x01\", \"proof\": \"0xa4594c59%s\"}"
                .formatted(Bytes32.ZERO.hex(), HexFormat.of().formatHex(POINTS)));
    }

    private static byte[] savedProof() {
        ByteWriter out = new ByteWriter().u32(0x03000000);
        for (String text : List.of("1", "2", HexFormat.of().formatHex(POINTS), "")) {
            out.i64(Long.reverseBytes(text.length())).bytes(utf8(text));
        }
        return out.u32(0xa4594c59L).bytes(new byte[28]).i64(0).toArray();
    }

    private static UserFile file(byte[] bytes) {
        return new UserFile("file", bytes);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
