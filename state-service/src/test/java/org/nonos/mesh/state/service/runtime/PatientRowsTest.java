package org.nonos.mesh.state.service.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.kit.store.StoreTrouble;
import org.nonos.mesh.protocol.core.Rows;
import org.nonos.mesh.protocol.core.Write;

class PatientRowsTest {

    @Test
    void aReadWaitsForTheDiskAndSaysSoMeanwhile() {
        Findings findings = new Findings();
        Rows backOnceNoticed = new Rows() {
            @Override
            public Optional<byte[]> get(String table, byte[] key) {
                if (findings.standing().isEmpty()) {
                    throw new StoreException("cannot read", StoreTrouble.FAILING, null);
                }
                return Optional.of(key);
            }

            @Override
            public List<Write> after(String table, byte[] afterKey, int limit) {
                return List.of();
            }
        };

        assertThat(new PatientRows(backOnceNoticed, findings, Duration.ZERO).get("t", new byte[1]))
                .isPresent();
        assertThat(findings.standing()).isEmpty();
    }
}
