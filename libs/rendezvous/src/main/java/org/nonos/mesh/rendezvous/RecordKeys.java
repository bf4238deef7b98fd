package org.nonos.mesh.rendezvous;

import java.util.Arrays;

/** What one end of a rendezvous seals and opens its records with. */
public record RecordKeys(SealedRecords sending, SealedRecords receiving) {

    /** Of a handshake's key material: the client's key, then the service's. */
    static final int SECRET_BYTES = 2 * SealedRecords.KEY_BYTES;

    static RecordKeys ofClient(byte[] secret) {
        return new RecordKeys(
                new SealedRecords(Arrays.copyOf(secret, SealedRecords.KEY_BYTES)),
                new SealedRecords(Arrays.copyOfRange(secret, SealedRecords.KEY_BYTES, SECRET_BYTES)));
    }

    static RecordKeys ofService(byte[] secret) {
        RecordKeys client = ofClient(secret);
        return new RecordKeys(/* sending= */ client.receiving, /* receiving= */ client.sending);
    }
}
