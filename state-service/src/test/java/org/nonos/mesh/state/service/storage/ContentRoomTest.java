package org.nonos.mesh.state.service.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.kit.store.DiskBudget;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.api.Eviction;
import org.nonos.mesh.state.api.StoredContent;

class ContentRoomTest {

    private static final long MB = 1_000_000;
    private static final long RESERVE = DiskBudget.MAX_RESERVE_BYTES;

    private OptionalLong free = OptionalLong.of(RESERVE + 28 * MB);
    private final ContentRoom room = new ContentRoom(() -> free, 1_000_000 * MB);

    @Test
    void saysWhatIsMissing() {
        assertThatThrownBy(() -> room.promise(45 * MB))
                .isInstanceOf(NoRoomException.class)
                .hasMessageContaining("takes 45 MB, and 17 MB must be freed");
        assertThat(room.isFull()).isFalse();
    }

    @Test
    void whatIsPromisedToOneIsNotGivenToAnother() throws IOException {
        room.promise(20 * MB);
        assertThatThrownBy(() -> room.require(9 * MB))
                .isInstanceOfSatisfying(
                        NoRoomException.class, e -> assertThat(e.isTemporary()).isTrue());
        assertThatThrownBy(() -> room.require(29 * MB)).hasMessageContaining("for capsules being transferred: 20 MB");
        room.release(20 * MB);
        room.require(28 * MB);
    }

    @Test
    void anUploadWhoseOwnWritesFillTheDiskIsNotToldToTryAgain() throws IOException {
        room.promise(5 * MB);
        room.promiseForWriting(20 * MB, 5 * MB);
        assertThatThrownBy(() -> room.promiseForWriting(9 * MB, 0))
                .isInstanceOfSatisfying(
                        NoRoomException.class, e -> assertThat(e.isTemporary()).isFalse());
    }

    @Test
    void aReservationKeepsWhatItsFetchHasNotWrittenYet() throws IOException {
        StoredContent first = new StoredContent(Bytes32.ZERO, 8 * MB, 0);
        StoredContent second = new StoredContent(Hashes.sha256(new byte[1]), 5 * MB, 0);
        room.limit(10 * MB, 0, (missing, _, files) -> {
            assertThat(missing).isEqualTo(3 * MB);
            assertThat(files).containsExactly(first);
            return Eviction.LATER;
        });
        assertThat(room.reserve("first", first)).isTrue();
        room.extend(new StoredContent(Bytes32.ZERO, 4 * MB, 0));
        assertThat(room.reserve("second", second)).isFalse();
        room.endReservation("first");
        assertThat(room.reserve("second", second)).isTrue();
        assertThat(room.leftBytes()).isEqualTo(MB);
    }

    @Test
    void onlyListedCopiesReduceTheAnnouncedRoom() throws IOException {
        room.limit(10 * MB, 0, (_, _, _) -> Eviction.IMPOSSIBLE);
        room.extend(new StoredContent(Bytes32.ZERO, MB, 0));
        Bytes32 hidden = Hashes.sha256(new byte[1]);
        assertThat(room.reserve("hidden", new StoredContent(hidden, 8 * MB, 0))).isTrue();
        room.extend(new StoredContent(hidden, 4 * MB, 0));

        assertThat(room.announcedBytes(() -> Set.of(Bytes32.ZERO))).isEqualTo(9 * MB);
    }

    @Test
    void whatNeedsNothingPassesOnAFullDisk() {
        free = OptionalLong.of(0);
        assertThat(room.isFull()).isTrue();
        assertThatCode(() -> room.require(0)).doesNotThrowAnyException();
    }

    @Test
    void aDiskThatDoesNotSayWhatIsFreeIsTried() {
        free = OptionalLong.empty();
        assertThat(room.isFull()).isFalse();
        assertThatCode(() -> room.require(Long.MAX_VALUE / 2)).doesNotThrowAnyException();
    }

    @Test
    void ofASmallDiskASmallPartIsKept() {
        assertThat(new ContentRoom(() -> free, 160 * MB).reserveBytes()).isEqualTo(10 * MB);
    }

    @Test
    void aFetchIsImpossibleOnlyIfNoEvictionCouldHelp() {
        room.grown(new StoredContent(Hashes.sha256(), 10 * MB, 0));

        assertThatCode(() -> room.requirePossible(Bytes32.ZERO, 38 * MB)).doesNotThrowAnyException();
        assertThatThrownBy(() -> room.requirePossible(Bytes32.ZERO, 39 * MB))
                .hasMessageContainingAll("takes 39 MB, and 11 MB", "Free some space", "free-floor-bytes");
    }
}
