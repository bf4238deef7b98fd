package org.nonos.mesh.apps.releases.service.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlowLookupsTest {

    @ParameterizedTest
    @CsvSource({
        "true, true, NOT_FOUND, 12",
        "true, true, UNAVAILABLE, 12",
        "false, true, NOT_FOUND, 1",
        "true, false, NOT_FOUND, 1",
        "true, true, PERMISSION_DENIED, 1"
    })
    void onlyAnUnansweredLookupOnASlowLineIsRepeated(boolean slow, boolean wanted, Status.Code code, int attempts) {
        AtomicInteger made = new AtomicInteger();

        assertThatThrownBy(() -> new SlowLookups(() -> slow).repeat(() -> wanted, () -> {
                    made.incrementAndGet();
                    throw code.toStatus().asRuntimeException();
                }))
                .isInstanceOf(StatusRuntimeException.class);

        assertThat(made).hasValue(attempts);
    }
}
