package org.nonos.mesh.gateway.service.web.fee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.grpc.Status;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.kit.local.LayerRefusal;
import reactor.core.publisher.Mono;

class BillRefusalTest {

    private static CallFailure answerTo(Throwable failure) {
        return catchThrowableOfType(CallFailure.class, Bills.answer(Mono.error(failure))::block);
    }

    @Test
    void aRefusalKeepsItsCodeAndItsSentence() {
        CallFailure failure = answerTo(new LayerRefusal("unknown-bill", "It is unknown.").as(Status.NOT_FOUND));

        assertThat(failure.kind()).isEqualTo(CallFailure.Kind.NOT_FOUND);
        assertThat(failure.code()).isEqualTo(ErrorCodes.UNKNOWN_BILL);
        assertThat(failure.detail()).isEqualTo("It is unknown.");
    }

    @Test
    void aSentenceThatLooksLikeACodeStaysASentence() {
        CallFailure failure = answerTo(Status.FAILED_PRECONDITION
                .withDescription("wallet: it is locked")
                .asRuntimeException());

        assertThat(failure.code()).isEqualTo(ErrorCodes.CONFLICT);
        assertThat(failure.detail()).isEqualTo("wallet: it is locked");
    }
}
