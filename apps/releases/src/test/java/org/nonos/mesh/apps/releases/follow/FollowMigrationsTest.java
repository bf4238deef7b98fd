package org.nonos.mesh.apps.releases.follow;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.apps.releases.service.follow.migration.FollowMigrations;
import org.nonos.mesh.apps.sharing.service.zone.disk.FileTables;
import org.nonos.mesh.apps.sharing.service.zone.disk.ZoneDisk;
import org.nonos.mesh.apps.sharing.zone.node.VirtualMesh;
import org.nonos.mesh.apps.sharing.zone.node.VirtualNode;
import org.nonos.mesh.apps.sharing.zone.reader.PetnameTable;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.gateway.service.migration.GatewayData;
import org.nonos.mesh.platform.migration.Migration;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.rollout.RolloutState;
import org.nonos.mesh.rollout.writer.FollowSpec;
import org.nonos.mesh.zone.ZoneLink;

/** It lies beside {@link FollowRow}, so that it can read the converted rows as a follow does. */
class FollowMigrationsTest {

    private static final IdentityKey KEY = new IdentityKey(new byte[IdentityKey.SEED_BYTES]);

    @TempDir
    Path folder;

    private final List<ZoneLink> links = new ArrayList<>();

    @BeforeEach
    void makeTwoZones(@TempDir Path nodes) {
        VirtualNode owner = new VirtualMesh(nodes, 1).add();
        for (String name : List.of("one", "two")) {
            owner.setLabel(name, "stable", "a".repeat(64));
            links.add(ZoneLink.to(owner.owned(name).address()));
        }
    }

    private FileTables tables() {
        return ZoneDisk.keyTables(folder, KEY, new SecureRandom());
    }

    private RowTable<FollowRow> follows() {
        return tables().openConcealed("follows", FollowRow.FORMAT);
    }

    private FollowSpec store(String entry, Optional<ZoneLink> link) {
        FollowSpec spec = FollowSyntax.entry(List.of(entry.split(" "))).linked(link);
        follows().put(FollowRow.key(spec.name()), new FollowRow(spec, false, RolloutState.EMPTY));
        return spec;
    }

    /** Runs the steps twice, because each must be repeatable. */
    private FollowRow migrated(FollowSpec spec) throws IOException {
        for (Migration<GatewayData> step : FollowMigrations.STEPS.steps()) {
            step.apply(new GatewayData(folder, () -> KEY));
            step.apply(new GatewayData(folder, () -> KEY));
        }
        return follows().get(FollowRow.key(spec.name())).orElseThrow();
    }

    @Test
    void aFollowThatReliesOnAnothersLinkGetsIt() throws IOException {
        store("start stable.shop", Optional.of(links.getFirst()));
        store("start stable.blog", Optional.of(links.getLast()));
        FollowSpec canary = store("seed canary.shop listed", Optional.empty());

        assertThat(migrated(canary))
                .isEqualTo(new FollowRow(canary.linked(Optional.of(links.getFirst())), false, RolloutState.EMPTY));
    }

    @Test
    void aFollowGetsNoLinkIfTheOthersDisagree() throws IOException {
        store("start stable.shop", Optional.of(links.getFirst()));
        store("start beta.shop", Optional.of(links.getLast()));

        assertThat(migrated(store("seed canary.shop", Optional.empty())).spec().link())
                .isEmpty();
    }

    @Test
    void aFollowOfANamedZoneGetsNoLink() throws IOException {
        store("start stable.shop", Optional.of(links.getFirst()));
        FollowSpec canary = store("seed canary.shop", Optional.empty());
        new PetnameTable(tables()).put(canary.name().zone(), links.getLast(), false);

        assertThat(migrated(canary).spec().link()).isEmpty();
    }
}
