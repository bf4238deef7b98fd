package org.nonos.mesh.proof.receipt;

import java.util.Locale;
import java.util.Optional;
import org.nonos.mesh.proof.Attestation;
import org.nonos.mesh.proof.ReceiptKind;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Encodes the receipt in which a node's host attests a run of its own (docs/spec/host-runs.md).
 *
 * <p>A node of release 0.6.0 neither stores nor forwards a kind that it does not know, so its state root would never agree with ours. A
 * host run therefore travels as a receipt of the kind <em>executed</em>, which one reserved lifetime marks. Its anchor field names the evidence.
 */
public final class HostRun {

    /** This is the kind's name for people and programs. */
    public static final String KIND_NAME = "host-run";

    public static final long LIFETIME_CYCLES = 1_439;

    private HostRun() {}

    /** Describes the receipt for a run that the host has attested in this cycle. */
    public static ReceiptIssuer.Wish wish(Bytes32 capsule, long cycle, Optional<Bytes32> evidence) {
        return new ReceiptIssuer.Wish(
                ReceiptKind.EXECUTED, capsule, cycle, LIFETIME_CYCLES, evidence.orElse(Bytes32.ZERO));
    }

    /** Returns the lifetime that all other receipts get where this one is configured, so that none of them is taken for a host run. */
    public static long ordinaryLifetime(long configuredCycles) {
        return configuredCycles == LIFETIME_CYCLES ? LIFETIME_CYCLES + 1 : configuredCycles;
    }

    public static boolean is(Attestation said) {
        return said.kind() == ReceiptKind.EXECUTED && said.expiryCycle() - said.cycle() == LIFETIME_CYCLES;
    }

    /** Returns the name of any receipt's kind. */
    public static String kindName(Attestation said) {
        return is(said) ? KIND_NAME : said.kind().name().toLowerCase(Locale.ROOT);
    }

    /** Returns the capsule that a receipt names as its evidence. Naming a capsule proves nothing until its {@link RunStatement} is checked. */
    public static Optional<Bytes32> evidenceOf(Attestation said) {
        return Optional.of(said.anchor()).filter(id -> is(said) && !id.equals(Bytes32.ZERO));
    }
}
