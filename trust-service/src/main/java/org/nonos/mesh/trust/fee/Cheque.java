package org.nonos.mesh.trust.fee;

import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.SignatureDomain;
import org.nonos.mesh.protocol.identity.Signatures;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/**
 * What a debtor signs for a creditor: {@code version u8 (1) | debtor 32 | creditor 32 | realm 8 | sums 40 | seen 40 | signature
 * 64}. It goes to nobody else, since it would tell who uses whom.
 */
public final class Cheque {

    static final int BYTES = 217;
    private static final int VERSION = 1;

    private final Statement statement;
    private final byte[] signature;

    /** What is signed. */
    public static final class Statement {

        final NodeId debtor;
        final NodeId creditor;
        final long realm;
        final Sums sums;

        /** The creditor's sums as the debtor knew them: with both, a debtor that has lost its accounts gets the balance back. */
        final Sums seen;

        Statement(NodeId debtor, NodeId creditor, long realm, Sums sums, Sums seen) {
            this.debtor = debtor;
            this.creditor = creditor;
            this.realm = realm;
            this.sums = sums;
            this.seen = seen;
        }

        Cheque signedBy(Signer signer) {
            return new Cheque(this, signer.sign(SignatureDomain.CHEQUE, bytes()));
        }

        private byte[] bytes() {
            ByteWriter out = new ByteWriter(BYTES)
                    .u8(VERSION)
                    .bytes32(debtor.key())
                    .bytes32(creditor.key())
                    .i64(realm);
            return seen.write(sums.write(out)).toArray();
        }
    }

    private Cheque(Statement statement, byte[] signature) {
        this.statement = statement;
        this.signature = signature;
    }

    Statement statement() {
        return statement;
    }

    boolean isGenuine() {
        return Signatures.verify(statement.debtor, SignatureDomain.CHEQUE, statement.bytes(), signature);
    }

    ByteWriter write(ByteWriter out) {
        return out.bytes(statement.bytes()).bytes(signature);
    }

    /** Without a look at the signature. */
    static Cheque read(ByteReader in) {
        if (in.u8() != VERSION) {
            in.fail("unknown-message", "a cheque of another version");
        }
        return new Cheque(
                new Statement(
                        new NodeId(in.bytes32()), new NodeId(in.bytes32()), in.i64(), Sums.read(in), Sums.read(in)),
                in.bytes(Signatures.SIGNATURE_BYTES));
    }
}
