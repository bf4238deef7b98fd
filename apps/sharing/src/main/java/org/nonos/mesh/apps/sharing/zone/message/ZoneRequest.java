package org.nonos.mesh.apps.sharing.zone.message;

import java.util.List;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.report.ReportRemoval;
import org.nonos.mesh.rollout.report.ReportTopic;
import org.nonos.mesh.rollout.report.SealedReport;
import org.nonos.mesh.zone.WebConsent;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneId;
import org.nonos.mesh.zone.ZoneVersion;

/** What a node is asked. Each request gets one reply, in order. */
public sealed interface ZoneRequest {

    /** @param known the hash of a head that need not be sent. Readers give zero, since it would tell them apart */
    record GetHead(ZoneId zone, Bytes32 known) implements ZoneRequest {}

    /** Tells a directory or mirror of a head, and of nodes that hold its packs. */
    record PutHead(ZoneHead head, List<Holder> holders) implements ZoneRequest {}

    /**
     * Asks a mirror to store a version.
     *
     * @param ticket a ticket's secret, or empty
     * @param manifests of the head's packs, in order
     */
    record Keep(ZoneHead head, Mode mode, byte[] ticket, List<Manifest> manifests) implements ZoneRequest {}

    /**
     * Takes back a {@link Keep} whose upload is incomplete. The reply is the same whether or not the mirror had anything to drop.
     *
     * @param ticket the secret of the ticket under which the zone is stored
     * @param head the hash of the head that the mirror has agreed to store
     */
    record Abandon(ZoneId zone, byte[] ticket, Bytes32 head) implements ZoneRequest {}

    /** Uploads the next chunk of a pack that the mirror has agreed to store. */
    record PutChunk(ZoneId zone, ChunkId id, PackChunk chunk) implements ZoneRequest {
        /** Over several streams, a chunk may overtake fewer than so many. */
        public static final int MAX_AHEAD = 96;
    }

    /** Uploads the next whole chunk of a pack that is still being written; index 0 begins a new draft. */
    record PutDraft(DraftId draft, int index, byte[] content) implements ZoneRequest {}

    /** Stands for a {@link PutChunk} of each of so many chunks of the draft, joined with its proof. */
    record ProveDraft(DraftId draft, ChunkId first, List<byte[]> proofs) implements ZoneRequest {
        public static final int MAX_PROOFS = 32;
    }

    record GetChunk(ZoneId zone, ChunkId id) implements ZoneRequest {}

    record CheckTicket(byte[] ticket) implements ZoneRequest {}

    /** Leaves a sealed working key beside a zone that is stored under this ticket. */
    record PutKey(byte[] ticket, ZoneId zone, byte[] sealed) implements ZoneRequest {}

    /** Asks for what the mirror keeps for recovery of the ticket's next zone, in the order of their hashes. */
    record GetKey(byte[] ticket, Bytes32 after) implements ZoneRequest {}
    /** Asks where this ticket's zones could be served to browsers. */
    record CheckWeb(byte[] ticket) implements ZoneRequest {}

    record SetWeb(WebConsent consent) implements ZoneRequest {}

    /** Is answered as soon as the node shows a head of a higher version, and refused after 25 s without one. */
    record AwaitHead(ZoneId zone, ZoneVersion known) implements ZoneRequest {}

    /** Leaves a follower's report. The node that stores it verifies it. */
    record PutReport(SealedReport report) implements ZoneRequest {}

    /** @param cursor is 0 at first, and then that of the last reply, so that only newer reports are sent */
    record GetReports(ReportTopic topic, long cursor) implements ZoneRequest {}

    /** Is answered as soon as {@link GetReports} would bring a report, and refused after two seconds without one. */
    record AwaitReports(ReportTopic topic, long cursor) implements ZoneRequest {}

    /** @param head shows the key that has signed the removal */
    record RemoveReports(ZoneHead head, ReportRemoval removal) implements ZoneRequest {
        public static final int MAX_SLOTS = 1_024;
    }

    /** How the packs reach the mirror. */
    enum Mode {
        UPLOAD,
        /** The mirror fetches them from others. */
        FETCH,
        /** They are uploaded, and stored for one day, to relieve a saturated mirror. */
        TEMPORARY
    }
}
