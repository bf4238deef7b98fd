package org.nonos.mesh.state.service.publish;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PublishPlacesTest {

    private long nowMillis;
    private final PublishPlaces places = new PublishPlaces(1, () -> nowMillis);

    private static final class Upload implements PublishPlaces.Upload {
        final List<String> told = new ArrayList<>();
        long pausedAtMillis = Long.MAX_VALUE;

        @Override
        public long pausedMillis(long now) {
            return Math.max(0, now - pausedAtMillis);
        }

        @Override
        public void slowDown() {
            told.add("slowed");
        }

        @Override
        public void dropReservation() {
            told.add("unreserved");
        }

        @Override
        public void end() {
            told.add("ended");
        }
    }

    private Upload begin() {
        assertThat(places.tryTake()).isTrue();
        Upload upload = new Upload();
        places.occupy(upload);
        return upload;
    }

    private Upload beginAndPause(long millis) {
        Upload upload = begin();
        upload.pausedAtMillis = nowMillis;
        nowMillis += millis;
        return upload;
    }

    @Test
    void aWorkingUploadKeepsItsPlace() {
        Upload working = begin();
        nowMillis += 3_600_000;
        assertThat(places.tryTake()).isFalse();

        places.leave(working);
        assertThat(places.tryTake()).isTrue();
    }

    @Test
    void aPausedUploadLosesItsPlaceAndFreesNoneWhenItEnds() {
        Upload paused = beginAndPause(PublishPlaces.PAUSE_MILLIS - 1);
        assertThat(places.tryTake()).isFalse();

        nowMillis++;
        begin();
        assertThat(paused.told).containsExactly("slowed");

        places.leave(paused);
        assertThat(places.tryTake()).isFalse();
    }

    @Test
    void theLongestPauseIsEndedOnceTooManyUploadsHaveLostTheirPlaces() {
        List<Upload> uploads = new ArrayList<>();
        for (int i = 0; i <= PublishPlaces.MAX_WITHOUT_PLACE; i++) {
            uploads.add(beginAndPause(PublishPlaces.PAUSE_MILLIS));
        }
        assertThat(uploads).noneMatch(upload -> upload.told.contains("ended"));

        begin();

        assertThat(uploads).filteredOn(upload -> upload.told.contains("ended")).containsExactly(uploads.getFirst());
    }

    @Test
    void onlyALongPauseCostsTheReservedDiskSpace() {
        Upload paused = beginAndPause(PublishPlaces.LONG_PAUSE_MILLIS - 1);
        places.dropPausedReservations();
        assertThat(paused.told).isEmpty();

        nowMillis++;
        places.dropPausedReservations();
        assertThat(paused.told).containsExactly("unreserved");
    }
}
