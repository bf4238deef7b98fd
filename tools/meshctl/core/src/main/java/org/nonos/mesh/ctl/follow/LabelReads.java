package org.nonos.mesh.ctl.follow;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.JsonEnums;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.admin.zone.ReadJsonBuilder;
import org.nonos.mesh.approval.Companion;
import org.nonos.mesh.install.FollowedFolder;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutState;
import org.nonos.mesh.rollout.Sighting;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.ZoneVersion;

/** Translates between the node's reads of a label and the rollout core's releases. */
final class LabelReads {
    private LabelReads() {}

    /** Returns the release that a folder holds, with the details that the state knows of it. */
    static Optional<Release> installed(FollowedFolder folder, RolloutState state) {
        return folder.installed()
                .map(it -> new Release(
                        idOf(it.zoneId()), versionOf(it.version()), idOf(it.contentId()), Release.Details.UNKNOWN))
                .map(it -> state.releases().filter(it::isSame).findFirst().orElse(it));
    }

    static Sighting sightingOf(ReadJson read, Optional<Label> label) {
        return new Sighting(
                zoneOf(read),
                versionOf(read.version()),
                0,
                read.expiresAtMillis(),
                Optional.of(contentOf(read)),
                read.confirmed(),
                label.flatMap(Companion::labelOf)
                        .map(it -> read.labels().get(it.text()))
                        .flatMap(it -> Bytes32.parseHex(it).asOptional()));
    }

    static Bytes32 zoneOf(ReadJson read) {
        return idOf(String.valueOf(read.zoneId()));
    }

    /** Returns the id of the capsule, or of the files of a shared folder. */
    static Bytes32 contentOf(ReadJson read) {
        return idOf(Objects.requireNonNullElse(read.target(), read.contentId()));
    }

    /** The API gives ids as texts, of which only those of zones and capsules have a known form. */
    static Bytes32 idOf(String text) {
        return Bytes32.parseHex(text.replaceFirst("^zone:", ""))
                .asOptional()
                .orElseGet(() -> Hashes.sha256(text.getBytes(UTF_8)));
    }

    static ZoneVersion versionOf(@Nullable String text) {
        String[] numbers = Objects.requireNonNullElse(text, "1.1").split("\\.", 2);
        return new ZoneVersion(Long.parseLong(numbers[0]), Long.parseLong(numbers[1]));
    }

    /** Describes a release as a read of the label, which may have moved on since. */
    static ReadJson readOf(Release release, Optional<ReadJson> newest, long expiresAtMillis) {
        return new ReadJsonBuilder()
                .readId(newest.map(ReadJson::readId).orElse(""))
                .kind(JsonEnums.text(ReadJson.Kind.CAPSULE))
                .target(release.capsule().hex())
                .path("")
                .zoneId("zone:" + release.zone().hex())
                .version(release.version().toString())
                .expiresAtMillis(expiresAtMillis)
                .confirmed(newest.map(ReadJson::confirmed).orElse(false))
                .contentId(release.capsule().hex())
                .entries(1)
                .build();
    }
}
