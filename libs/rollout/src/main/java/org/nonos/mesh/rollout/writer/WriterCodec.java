package org.nonos.mesh.rollout.writer;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Optional;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.RolloutInput;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.StdConverter;

/** Writes requests and replies as JSON. Only the permitted types of our sealed interfaces can be named in a message. */
public final class WriterCodec {
    /** Raise this number whenever a message changes, including the rollout's records in it. */
    public static final int VERSION = 6;

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .addMixIn(WriterMessage.class, Tagged.class)
            .addMixIn(RolloutInput.class, Tagged.class)
            .addMixIn(Bytes32.class, AsBytes.class)
            .addMixIn(RolloutFailure.class, AsFields.class)
            .registerSubtypes(WriterRequest.class.getDeclaredClasses())
            .registerSubtypes(JobNotice.class.getDeclaredClasses())
            .registerSubtypes(RolloutInput.class.getDeclaredClasses())
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .build();

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    private interface Tagged {}

    @JsonDeserialize(converter = IdReader.class)
    interface AsBytes {
        @JsonValue
        byte[] toArray();
    }

    static final class IdReader extends StdConverter<byte[], Bytes32> {
        @Override
        public Bytes32 convert(byte[] bytes) {
            return Bytes32.of(bytes);
        }
    }

    record Failure(RolloutFailure.Kind kind, String code, String sentence) {}

    @JsonSerialize(converter = FailureWriter.class)
    @JsonDeserialize(converter = FailureReader.class)
    private interface AsFields {}

    static final class FailureWriter extends StdConverter<RolloutFailure, Failure> {
        @Override
        public Failure convert(RolloutFailure it) {
            return new Failure(it.kind(), it.code(), it.sentence());
        }
    }

    static final class FailureReader extends StdConverter<Failure, RolloutFailure> {
        @Override
        public RolloutFailure convert(Failure it) {
            return new RolloutFailure(it.kind(), it.code(), it.sentence());
        }
    }

    private WriterCodec() {}

    public static String write(Object message) {
        return MAPPER.writeValueAsString(message);
    }

    /** Returns nothing for a malformed message. The cause is dropped, because it may quote a link. */
    public static <T> Optional<T> read(String text, Class<T> type) {
        try {
            return Optional.ofNullable(MAPPER.readValue(text, type));
        } catch (JacksonException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
