package org.nonos.mesh.zone;

import java.util.List;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/** The fields of a head between its certificate and its padding. */
record HeadBody(
        byte[] realmTag,
        long revision,
        long signedAtMillis,
        long lifetimeMillis,
        boolean withdrawn,
        int copies,
        List<NodeId> mirrors,
        SealedContent content) {

    /** Far enough below 2^63 that adding a lifetime cannot overflow. */
    private static final long MAX_TIME_MILLIS = 1L << 62;

    static HeadBody of(HeadSettings settings, long revision, long signedAtMillis, SealedContent content) {
        return new HeadBody(
                settings.realm().tag(),
                revision,
                signedAtMillis,
                settings.lifetimeMillis(),
                false,
                settings.copies(),
                settings.mirrors(),
                content);
    }

    /** Keeps the mirrors, which have to be told. */
    HeadBody withdrawal(long nextRevision, long nowMillis) {
        return new HeadBody(
                realmTag,
                nextRevision,
                nowMillis,
                HeadSettings.MAX_LIFETIME_MILLIS,
                true,
                0,
                mirrors,
                SealedContent.NONE);
    }

    static HeadBody read(ByteReader in) {
        byte[] realmTag = in.bytes(Realm.TAG_BYTES);
        long revision = in.u32();
        long signedAtMillis = in.u63();
        long lifetimeMillis = in.u63();
        int withdrawn = in.u8();
        int copies = in.u8();
        List<NodeId> mirrors = IdList.read(in, HeadSettings.MAX_MIRRORS).stream()
                .map(NodeId::new)
                .toList();
        SealedContent content = SealedContent.read(in);
        if (revision < 1 || signedAtMillis > MAX_TIME_MILLIS || !HeadSettings.isValid(lifetimeMillis, copies)) {
            in.fail("bad-head", "the revision, signing time, lifetime or number of copies is out of range");
        }
        if (withdrawn > 1 || withdrawn == 1 && !content.packs().isEmpty()) {
            in.fail("bad-head", "the head is neither a version nor a withdrawal without packs");
        }
        return new HeadBody(
                realmTag, revision, signedAtMillis, lifetimeMillis, withdrawn == 1, copies, mirrors, content);
    }

    void write(ByteWriter out) {
        out.bytes(realmTag)
                .u32(revision)
                .u63(signedAtMillis)
                .u63(lifetimeMillis)
                .u8(withdrawn ? 1 : 0)
                .u8(copies);
        IdList.write(out, mirrors.stream().map(NodeId::key).toList());
        content.write(out);
    }
}
