package org.nonos.mesh.gateway.service.web;

import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.springframework.core.ResolvableType;
import org.springframework.core.codec.DecodingException;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.http.codec.multipart.DefaultPartHttpMessageReader;
import org.springframework.http.codec.multipart.Part;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Reads a small form as {@code curl -F} sends it. The form stays in memory, and unknown or repeated fields are refused by name. */
public final class FormBodies {

    private static final int MAX_PARTS = 16;
    private static final int NEVER_ON_DISK = -1;

    private FormBodies() {}

    /** @param form has a component for each field that is allowed */
    public static Mono<Map<String, byte[]>> read(
            ServerHttpRequest request, Class<? extends Record> form, int maxBytes, String tooLong) {
        List<String> known = Stream.of(form.getRecordComponents())
                .map(RecordComponent::getName)
                .toList();
        return WholeBody.read(request, maxBytes, tooLong)
                .flatMapMany(body -> parts(request, body))
                .concatMap(part -> content(part).map(bytes -> Map.entry(part.name(), bytes)))
                .<Map<String, byte[]>>collect(HashMap::new, (fields, field) -> add(fields, field, known))
                .onErrorMap(
                        FormBodies::isMalformed,
                        _ -> CallFailure.badRequest(
                                ErrorCodes.BAD_REQUEST,
                                "The body is not a complete form of at most " + MAX_PARTS
                                        + " named fields. Send each field with curl -F, and let curl set the Content-Type."));
    }

    /** Spring reports a part's missing name or broken header as an illegal state or argument. */
    private static boolean isMalformed(Throwable failure) {
        return failure instanceof DecodingException
                || failure instanceof IllegalStateException
                || failure instanceof IllegalArgumentException;
    }

    private static void add(Map<String, byte[]> fields, Map.Entry<String, byte[]> field, List<String> known) {
        if (!known.contains(field.getKey())) {
            throw Names.unknown("field", field.getKey(), known);
        }
        if (fields.put(field.getKey(), field.getValue()) != null) {
            throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, field.getKey() + " is given more than once.");
        }
    }

    private static Flux<Part> parts(ServerHttpRequest request, byte[] body) {
        DefaultPartHttpMessageReader reader = new DefaultPartHttpMessageReader();
        reader.setMaxParts(MAX_PARTS);
        reader.setMaxInMemorySize(NEVER_ON_DISK);
        ServerHttpRequest buffered = new ServerHttpRequestDecorator(request) {
            @Override
            public Flux<DataBuffer> getBody() {
                return Flux.just(DefaultDataBufferFactory.sharedInstance.wrap(body));
            }
        };
        return reader.read(ResolvableType.forClass(Part.class), buffered, Map.of());
    }

    private static Mono<byte[]> content(Part part) {
        return DataBufferUtils.join(part.content()).map(JsonBodies::drain).defaultIfEmpty(new byte[0]);
    }
}
