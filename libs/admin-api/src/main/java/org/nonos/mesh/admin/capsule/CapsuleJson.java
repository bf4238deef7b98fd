package org.nonos.mesh.admin.capsule;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A capsule, as far as this node knows it.
 *
 * @param length bytes
 * @param held whether all of it is here
 * @param readableBytes from the beginning, without a gap
 * @param pinned whether the operator has pinned the copy or a follow keeps it
 * @param proof what its publisher has attached; null for a capsule without a proof
 * @param owners who keeps the copy: {@code operator}, {@code cache}, {@code follow:NAME}, {@code label:NAME} or {@code file:NAME}
 * @param offered whether this node uploads the copy to others now
 * @param pinnedByOperator whether the pin is the operator's, so that unpinning removes it
 * @param visibility is {@code private} or {@code public}, as {@link Visibility} explains
 * @param withdrawn whether its publisher has withdrawn it, so that no honest node serves it
 */
@RecordBuilder
@RecordBuilder.Options(enableWither = false, publicBuilderConstructors = true, useUnmodifiableCollections = true)
public record CapsuleJson(
        String capsuleId,
        String name,
        String version,
        String publisher,
        long length,
        int chunks,
        int chunkBytes,
        int dataShards,
        int parityShards,
        String shardRoot,
        boolean held,
        long readableBytes,
        long publishedCycle,
        List<String> holders,
        long storedAtMillis,
        boolean pinned,
        @Nullable AttachedProofJson proof,
        List<String> owners,
        boolean offered,
        boolean pinnedByOperator,
        String visibility,
        boolean withdrawn) {

    /** A capsule without a visibility is public. */
    public CapsuleJson {
        visibility = Objects.requireNonNullElse(visibility, Visibility.PUBLIC);
    }
}
