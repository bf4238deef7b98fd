package org.nonos.mesh.tests.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.nonos.mesh.zone.ZoneVersion;

/** What the owner was told about one link. Files are maps from path to text. */
final class Told {
    final String link;

    /** All that was ever meant to be under the link. Nothing else may be read, so nothing that was excluded. */
    final Set<Map<String, String>> intended = new HashSet<>();

    /** What was last called mirrored, and what has been tried since. */
    final Set<Map<String, String>> possible = new HashSet<>();

    /** Until then, one of the possible versions can be read from the mirror. */
    long availableUntilMillis;

    boolean withdrawn;

    /** The owner runs on a backup that lacks the last mirrored version, and has not chosen what to do about that. */
    boolean behind;

    /** The highest that the reader has seen. */
    ZoneVersion seen = ZoneVersion.FIRST;

    Told(String link) {
        this.link = link;
    }

    void tried(Map<String, String> files) {
        intended.add(files);
        if (!behind) {
            possible.add(files);
        }
    }

    void mirrored(Map<String, String> files, long untilMillis) {
        assertThat(withdrawn).as("a withdrawn link is called available").isFalse();
        assertThat(possible).as("replaced without a choice").contains(files);
        possible.retainAll(Set.of(files));
        availableUntilMillis = untilMillis;
    }

    /** After the user has given the copy up, or was told that there is none. */
    void unpromised() {
        availableUntilMillis = 0;
        behind = false;
        possible.addAll(intended);
    }
}
