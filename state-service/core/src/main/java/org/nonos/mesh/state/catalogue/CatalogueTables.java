package org.nonos.mesh.state.catalogue;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.core.Write;

/**
 * Names the tables of the public manifests, receipts and holder records, and of their indexes. Numbers are big-endian.
 */
public final class CatalogueTables {

    /** Maps a capsule id to {@code review cycle i64 | listed at i64 | stored at i64 | manifest}. */
    public static final String MANIFESTS = "known_manifests";

    /** Maps a receipt id to the receipt. */
    public static final String RECEIPTS = "known_receipts";

    /** Maps a capsule id to {@code number among the early offers i64 | holder records}. */
    public static final String HOLDERS = "known_holders";

    /** Holds the {@link StoredPages} of the tree of manifests. */
    static final String MANIFEST_TREE = "manifest_pages";

    /** Is the {@link FairShare} of the manifests in the tree, by publisher. */
    static final String SHARED = "shared";

    /** Lists the capsules whose manifests only this node keeps. */
    static final String UNSHARED = "unshared";

    /** Lists {@code review cycle i64 | capsule id} for each manifest in the tree. */
    static final String BY_REVIEW = "manifest_by_review";

    /** Lists the {@link CapsuleIndex#position} of each capsule that is not a patch. */
    static final String BY_TIME = "capsule_by_time";

    /** Maps {@code publisher | position} to the capsule's name. */
    static final String BY_PUBLISHER = "capsule_by_publisher";

    /** Maps {@code name | 0 u8 | position} to the capsule's publisher. */
    static final String BY_NAME = "capsule_by_name";

    /** Lists the ids of the patches. */
    static final String PATCHES = "patch_ids";

    /** Lists {@code publisher | target | patch id}. */
    static final String PATCH_BY_TARGET = "patch_by_target";

    /** Lists {@code publisher | target | id of the withdrawal}. */
    static final String WITHDRAWALS = "withdrawals";

    /** Lists the capsules whose attached proof is missing. */
    static final String LACKING_PROOF = "lacking_proof";

    /** Holds the {@link StoredPages} of the tree of receipts. */
    static final String RECEIPT_TREE = "receipt_pages";

    /** Is the {@link FairShare} of the receipts in the tree that no manifest needs, by capsule. */
    static final String PENDING = "pending_receipt";

    /** Maps a capsule id to its {@link PinnedReceipts}. */
    static final String PINNED = "receipt_pins";

    /** Lists {@link RecordKey#byCycle} for each receipt whose expiry is still to be handled. */
    static final String BY_EXPIRY = "receipt_by_expiry";

    /** Lists {@link RecordKey#byCycle} for each receipt that is kept outside the tree. */
    static final String OUTSIDE = "receipt_outside";

    /** Maps a slot to the id of its receipt. */
    static final String BY_SLOT = "receipt_by_slot";

    /** Lists the capsules that this node has published, but has no receipt for under its name. */
    static final String UNATTESTED = "unattested";

    /** Lists {@code cycle i64 | capsule id} for the first offer of each capsule that will be deleted when it ends. */
    static final String OFFER_BY_END = "offer_by_end";

    /** Lists {@link RecordKey#largestFirst} for each capsule with several offers. */
    static final String OFFER_BY_CROWD = "offer_by_crowd";

    /** Lists {@code number i64 | capsule id} for each capsule that has offers and no manifest. */
    static final String EARLY_OFFERS = "early_offers";

    /** Lists the names under which this node has a holder record of its own. */
    static final String OWN_OFFERS = "own_offers";

    /** Maps a name to a {@link StoredCount}. */
    static final String COUNT = "counts";

    /** Has a row while the indexes are to be rebuilt. */
    public static final String REBUILD = "rebuild";

    /** Lists all tables that follow from the three tables of records. */
    public static final List<String> INDEXES = Stream.of(
                    FairShare.tables(SHARED),
                    FairShare.tables(PENDING),
                    List.of(
                            MANIFEST_TREE,
                            UNSHARED,
                            BY_REVIEW,
                            BY_TIME,
                            BY_PUBLISHER,
                            BY_NAME,
                            PATCHES,
                            PATCH_BY_TARGET,
                            WITHDRAWALS,
                            LACKING_PROOF,
                            RECEIPT_TREE,
                            PINNED,
                            BY_EXPIRY,
                            OUTSIDE,
                            BY_SLOT,
                            UNATTESTED,
                            OFFER_BY_END,
                            OFFER_BY_CROWD,
                            EARLY_OFFERS,
                            OWN_OFFERS,
                            COUNT))
            .flatMap(List::stream)
            .toList();

    public static final List<String> RECORDS = List.of(MANIFESTS, RECEIPTS, HOLDERS);

    private CatalogueTables() {}

    public static Write rebuildWanted() {
        return Write.put(REBUILD, new byte[] {0}, new byte[0]);
    }

    /** Converts a row of {@link #RECORDS} into rows of {@link Tables#UNINDEXED}, from where the next start verifies and indexes them. */
    public static List<Write> unindexed(String table, byte[] key, byte[] value) {
        return switch (table) {
            case MANIFESTS ->
                List.of(Write.put(Tables.MANIFEST, key, Arrays.copyOfRange(value, 2 * Long.BYTES, value.length)));
            case HOLDERS ->
                CapsuleOffers.decode(value).offers().stream()
                        .map(Tables::holder)
                        .toList();
            default -> List.of(Write.put(Tables.RECEIPT, key, value));
        };
    }
}
