package org.nonos.mesh.gateway.service.web;

import io.swagger.v3.core.converter.ModelConverters;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.info.Info;
import io.swagger.v3.oas.models.media.BinarySchema;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.HeaderParameter;
import io.swagger.v3.oas.models.parameters.RequestBody;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.oas.models.security.SecurityRequirement;
import io.swagger.v3.oas.models.security.SecurityScheme;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.ProblemJson;
import org.nonos.mesh.admin.event.NodeEvent;
import org.nonos.mesh.admin.zone.EntryJson;
import org.springdoc.core.customizers.GlobalOpenApiCustomizer;
import org.springdoc.core.customizers.GlobalOperationCustomizer;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.util.StringUtils;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.method.HandlerMethod;

/**
 * Completes the OpenAPI description that springdoc derives from the endpoints, when it is first asked for. An endpoint's
 * tag is the last part of its package's name, and {@link ApiTexts} has the texts of parameters and fields.
 */
public final class ApiDescription implements GlobalOperationCustomizer, GlobalOpenApiCustomizer {

    private final Set<Class<?>> requests = new CopyOnWriteArraySet<>();
    private final Set<Class<?>> forms = new CopyOnWriteArraySet<>();
    private final Set<Class<?>> answers = new CopyOnWriteArraySet<>(Set.of(EntryJson.class));

    @Override
    public Operation customize(Operation operation, HandlerMethod method) {
        ApiEndpoint endpoint = method.getBeanType().getAnnotation(ApiEndpoint.class);
        if (endpoint == null) {
            return operation;
        }
        rememberRecords(method, endpoint);
        String name = method.getBeanType().getSimpleName();
        operation.setOperationId(StringUtils.uncapitalize(name));
        // An optional parameter is left out; a query has no null.
        Stream.ofNullable(operation.getParameters())
                .flatMap(List::stream)
                .forEach(parameter -> refuseNull(parameter.getSchema()));
        ResponseStatus status = method.getMethodAnnotation(ResponseStatus.class);
        if (status != null
                && method.hasMethodAnnotation(PostMapping.class)
                && IdempotencyFilter.isCreating(status.value().value())) {
            operation.addParametersItem(new HeaderParameter()
                    .name(IdempotencyFilter.HEADER)
                    .required(false)
                    .description("A retry with the same key gets the first answer, and does nothing again.")
                    .schema(new StringSchema()));
        }
        List<Class<?>> taken = List.of(method.getMethod().getParameterTypes());
        // An endpoint with a JSON body may take the request only to learn who is calling.
        if (taken.contains(ServerHttpRequest.class) && operation.getRequestBody() == null) {
            operation.requestBody(new RequestBody()
                    .required(true)
                    .content(
                            endpoint.form().isRecord()
                                    ? content(
                                            "multipart/form-data",
                                            new Schema<>().$ref(endpoint.form().getSimpleName()))
                                    : bytes()));
        }
        for (ApiResponse response : operation.getResponses().values()) {
            Content content = response.getContent();
            if (taken.contains(ServerHttpResponse.class)
                    || method.getMethod().toGenericString().contains("byte[]")) {
                response.content(bytes());
            } else if (content != null && content.containsKey("text/event-stream")) {
                response.content(content("text/event-stream", new Schema<>().$ref("NodeEvent")));
            } else if (content != null && content.containsKey("*/*")) {
                content.addMediaType("application/json", content.remove("*/*"));
            }
        }
        operation.getResponses().addApiResponse("default", new ApiResponse().$ref("Problem"));
        String[] text = endpoint.summary().split("(?<=\\.) ", 2);
        String topic = method.getBeanType().getPackageName();
        return operation
                .summary(text[0])
                .description(text.length > 1 ? text[1] : null)
                .tags(List.of(topic.substring(topic.lastIndexOf('.') + 1)));
    }

    private void rememberRecords(HandlerMethod method, ApiEndpoint endpoint) {
        RecordSchemas.collect(method.getMethod().getGenericReturnType(), answers);
        if (endpoint.form().isRecord()) {
            forms.add(endpoint.form());
        }
        Stream.of(method.getMethod().getParameterTypes())
                .filter(Class::isRecord)
                .forEach(requests::add);
    }

    private static void refuseNull(Schema<?> schema) {
        if (schema.getTypes() != null) {
            schema.setTypes(schema.getTypes().stream()
                    .filter(type -> !type.equals("null"))
                    .collect(Collectors.toSet()));
        }
    }

    private static Schema<?> form(Class<?> fields) {
        ObjectSchema schema = new ObjectSchema();
        for (RecordComponent field : fields.getRecordComponents()) {
            schema.addProperty(
                    field.getName(), field.getType() == String.class ? new StringSchema() : new BinarySchema());
        }
        return schema.required(RecordSchemas.fieldsThatAreNeverNull(fields));
    }

    private static Content bytes() {
        return content("application/octet-stream", new BinarySchema());
    }

    private static Content content(String type, Schema<?> schema) {
        return new Content().addMediaType(type, new MediaType().schema(schema));
    }

    @Override
    public void customise(OpenAPI api) {
        ApiTexts texts = new ApiTexts();
        api.info(new Info().title("Sovereign Mesh node").version("1").description(texts.introduction()))
                .schema("Problem", schemaOf(ProblemJson.class))
                .schema("NodeEvent", schemaOf(NodeEvent.class))
                .schema("EntryJson", schemaOf(EntryJson.class))
                .schemaRequirement(
                        "token",
                        new SecurityScheme().type(SecurityScheme.Type.HTTP).scheme("bearer"))
                .security(List.of(new SecurityRequirement().addList("token")));
        api.getComponents()
                .addResponses(
                        "Problem",
                        new ApiResponse()
                                .description("A problem (RFC 9457)")
                                .content(content("application/problem+json", new Schema<>().$ref("Problem"))));
        forms.forEach(form -> api.schema(form.getSimpleName(), form(form)));
        EventSchemas.addTo(api);

        api.getPaths().values().forEach(path -> path.readOperations().forEach(texts::describe));
        api.getComponents().getSchemas().forEach((name, schema) -> {
            texts.describe(name, schema);
            // The fields of a request are all nullable, so that its endpoint can say which one is missing.
            if (find(requests, name).isPresent()) {
                RecordSchemas.require(schema, texts.requiredFields(name));
            } else {
                answerNamed(name)
                        .ifPresent(
                                answer -> RecordSchemas.require(schema, RecordSchemas.fieldsThatAreNeverNull(answer)));
            }
        });
    }

    private static Schema<?> schemaOf(Class<?> record) {
        return Objects.requireNonNull(
                ModelConverters.getInstance(true).read(record).get(record.getSimpleName()));
    }

    /** Springdoc names a page after its items, as in {@code PageZoneJson}. */
    private Optional<Class<?>> answerNamed(String name) {
        if (name.matches("Page[A-Z].*")) {
            return Optional.of(Page.class);
        }
        return name.equals("Problem") ? Optional.of(ProblemJson.class) : find(answers, name);
    }

    private static Optional<Class<?>> find(Set<Class<?>> records, String name) {
        return records.stream().filter(it -> it.getSimpleName().equals(name)).findAny();
    }
}
