package org.nonos.mesh.gateway.service.web;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.Echo;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.protocol.text.SavedText;
import org.springframework.core.ResolvableType;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.MediaType;
import org.springframework.http.ReactiveHttpInputMessage;
import org.springframework.http.codec.HttpMessageReader;
import org.springframework.http.server.reactive.ServerHttpRequest;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.core.ErrorReportConfiguration;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the JSON of every request, as {@link SavedText} decodes it. A field that the request does not have is refused
 * by name: passed over, a slip in {@code clients} would open a service to everyone.
 */
public final class JsonBodies implements HttpMessageReader<Object> {

    static final int MAX_BYTES = 256 * 1024;

    /** Anybody who reaches the port may try to sign in, and must not be able to use up the {@link BodyBudget}. */
    private static final int MAX_BYTES_WITHOUT_TOKEN = 4 * 1024;

    private static final List<MediaType> TYPES =
            List.of(MediaType.APPLICATION_JSON, new MediaType("application", "*+json"));

    /** A message quotes only the start of a word that lacks its quotes, because the word may be a token. */
    private static final JsonMapper JSON = JsonMapper.builder(JsonFactory.builder()
                    .errorReportConfiguration(ErrorReportConfiguration.builder()
                            .maxErrorTokenLength(4)
                            .build())
                    .build())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    @Override
    public List<MediaType> getReadableMediaTypes() {
        return TYPES;
    }

    /** Only what endpoints of the admin API take. */
    @Override
    public boolean canRead(ResolvableType type, @Nullable MediaType mediaType) {
        Class<?> asked = type.resolve(Object.class);
        return asked.isRecord()
                && (EndpointCalls.isOurs(asked) || asked.getName().startsWith(Call.class.getPackageName() + "."))
                && (mediaType == null || TYPES.stream().anyMatch(json -> json.includes(mediaType)));
    }

    @Override
    public Flux<Object> read(ResolvableType type, ReactiveHttpInputMessage message, Map<String, Object> hints) {
        return readMono(type, message, hints).flux();
    }

    @Override
    public Mono<Object> readMono(ResolvableType type, ReactiveHttpInputMessage message, Map<String, Object> hints) {
        Class<?> asked = type.resolve(Object.class);
        return bytes((ServerHttpRequest) message)
                .map(JsonBodies::text)
                .defaultIfEmpty("")
                .map(text -> read(text, asked));
    }

    /** Returns nothing if there is no body. */
    static Mono<byte[]> bytes(ServerHttpRequest request) {
        return Caller.of(request).isPresent()
                ? WholeBody.read(request, MAX_BYTES, "The JSON of a request may be at most 256 KiB.")
                : WholeBody.read(
                        request,
                        MAX_BYTES_WITHOUT_TOKEN,
                        "The JSON of a request without a token may be at most 4 KiB.");
    }

    /** Returns the buffer's bytes, and releases it. */
    static byte[] drain(DataBuffer buffer) {
        byte[] bytes = new byte[buffer.readableByteCount()];
        buffer.read(bytes);
        DataBufferUtils.release(buffer);
        return bytes;
    }

    private static String text(byte[] body) {
        return SavedText.read(
                body, why -> CallFailure.badRequest(ErrorCodes.BAD_REQUEST, "The body of this request " + why + "."));
    }

    private static <T> T read(String text, Class<T> asked) {
        JsonNode body = tree(text);
        List<String> fields = names(asked).toList();
        if (!body.isObject()) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST,
                    "This request takes a JSON object {…} with " + String.join(", ", fields) + ".");
        }
        for (Map.Entry<String, JsonNode> field : body.properties()) {
            if (!fields.contains(field.getKey()) && !echoed(asked).contains(field.getKey())) {
                throw Names.unknown("field", field.getKey(), fields);
            }
        }
        for (RecordComponent component : asked.getRecordComponents()) {
            refuseSlip(component, body.path(component.getName()));
        }
        try {
            return JSON.treeToValue(body, asked);
        } catch (DatabindException e) {
            String name = e.getPath().isEmpty()
                    ? ""
                    : String.valueOf(e.getPath().getFirst().getPropertyName());
            throw Arrays.stream(asked.getRecordComponents())
                    .filter(component -> component.getName().equals(name))
                    .findFirst()
                    .map(JsonBodies::mistyped)
                    .orElseGet(
                            () -> CallFailure.badRequest(
                                    ErrorCodes.BAD_REQUEST,
                                    "The JSON of this request does not have the expected structure. GET /v3/api-docs describes it."));
        } catch (JacksonException _) {
            // Jackson applies its limit on a number's length to a string too, before it looks at the digits.
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST, "The JSON of this request has a value that is too long for a number.");
        }
    }

    private static JsonNode tree(String text) {
        try {
            return JSON.readTree(text);
        } catch (JacksonException e) {
            throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, broken(e));
        }
    }

    /** Leaves out what Jackson says about its own classes and options. */
    private static String broken(JacksonException failure) {
        TokenStreamLocation at = failure.getLocation();
        String cause = String.valueOf(failure.getOriginalMessage())
                .replaceFirst("(?s)( \\([^()']*|: enable )(`|\\[Source|Feature).*", "");
        return at == null
                ? "The JSON of this request is nested too deeply, or has a number or name that is too long."
                : "The JSON of this request is broken at line " + at.getLineNr() + ", column " + at.getColumnNr() + ": "
                        + cause + ".";
    }

    private static Stream<String> names(Class<?> record) {
        return Arrays.stream(record.getRecordComponents()).map(RecordComponent::getName);
    }

    private static Set<String> echoed(Class<?> asked) {
        Echo echo = asked.getAnnotation(Echo.class);
        return echo == null ? Set.of() : names(echo.value()).collect(Collectors.toSet());
    }

    /** What a script's missing variable leaves is no wish for the default, and half a number is none. */
    private static void refuseSlip(RecordComponent component, JsonNode value) {
        Class<?> type = component.getType();
        boolean emptied = value.isString() && value.stringValue().isBlank() && !type.equals(String.class);
        boolean fraction = value.isNumber()
                && Number.class.isAssignableFrom(type)
                && value.doubleValue() != Math.rint(value.doubleValue());
        if (emptied || fraction || value.isNull() && type.equals(List.class)) {
            throw mistyped(component);
        }
    }

    private static CallFailure mistyped(RecordComponent component) {
        return CallFailure.badRequest(ErrorCodes.BAD_REQUEST, Names.mistyped(component.getName(), component.getType()));
    }
}
