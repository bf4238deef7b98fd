package org.nonos.mesh.apps.releases.label;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.apps.releases.service.follow.migration.FollowMigrations;
import org.nonos.mesh.apps.sharing.service.zone.migration.KeyTables;
import org.nonos.mesh.gateway.service.migration.GatewayData;
import org.nonos.mesh.platform.migration.Migration;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.rollout.follow.LabelName;

class LabelHistoryMigrationTest {

    private static final IdentityKey KEY = new IdentityKey(new byte[IdentityKey.SEED_BYTES]);

    private static Revision revision(int number, ReleaseCost cost) {
        Revision.Contents contents = new Revision.Contents(Hashes.sha256(new byte[number]), "shop", "v" + number, 9, 1);
        return new Revision(number, 1_000, contents, Revision.Cause.FOUND, "", cost);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyTheLastCompleteReleaseOfAnOldRowGetsAnOutcome(boolean withCosts, @TempDir Path folder) throws IOException {
        ReleaseCost cost = withCosts ? new ReleaseCost(1, 2, 3) : ReleaseCost.UNKNOWN;
        LabelHistory history = LabelHistory.empty(
                        LabelName.parse("stable.shop").asOptional().orElseThrow())
                .moved(revision(1, cost), 1)
                .concluded(Revision.Outcome.COMPLETE)
                .moved(revision(2, cost), 2);
        ByteWriter whole = new ByteWriter();
        LabelHistory.FORMAT.writer().accept(history, whole);
        ByteWriter later = new ByteWriter()
                .bytes(new byte[withCosts ? 0 : 2 * 3 * Long.BYTES])
                .bytes32(Bytes32.ZERO);
        later.text("").text("COMPLETE").text("").text("UNKNOWN");
        GatewayData data = new GatewayData(folder, () -> KEY);
        new KeyTables(data)
                .openConcealed("releases")
                .put(Bytes32.ZERO, Arrays.copyOf(whole.toArray(), whole.toArray().length - later.toArray().length));

        for (Migration<GatewayData> step : FollowMigrations.STEPS.steps()) {
            step.apply(data);
            step.apply(data);
        }

        assertThat(new KeyTables(data).openConcealed("releases").get(Bytes32.ZERO))
                .contains(whole.toArray());
    }
}
