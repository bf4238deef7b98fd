package org.nonos.mesh.gateway.service.web;

import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.info.Info;
import io.swagger.v3.oas.models.media.BinarySchema;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.IntegerSchema;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springdoc.core.customizers.GlobalOpenApiCustomizer;
import org.springdoc.core.customizers.GlobalOperationCustomizer;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.util.StringUtils;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.method.HandlerMethod;

/** Puts what endpoints say of themselves into the OpenAPI description, under their topic: the package that they are in. */
public final class ApiDescription implements GlobalOperationCustomizer, GlobalOpenApiCustomizer {

    @Override
    public Operation customize(Operation operation, HandlerMethod method) {
        ApiEndpoint endpoint = method.getBeanType().getAnnotation(ApiEndpoint.class);
        if (endpoint == null) {
            return operation;
        }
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
                    .content(endpoint.form().isRecord() ? form(endpoint.form()) : bytes()));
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
        operation
                .getResponses()
                .addApiResponse(
                        "default",
                        new ApiResponse()
                                .description("A problem (RFC 9457)")
                                .content(content("application/problem+json", new Schema<>().$ref("Problem"))));
        String topic = method.getBeanType().getPackageName();
        return operation.summary(endpoint.summary()).tags(List.of(topic.substring(topic.lastIndexOf('.') + 1)));
    }

    private static void refuseNull(Schema<?> schema) {
        if (schema.getTypes() != null) {
            schema.setTypes(schema.getTypes().stream()
                    .filter(type -> !type.equals("null"))
                    .collect(Collectors.toSet()));
        }
    }

    private static Content form(Class<?> fields) {
        ObjectSchema schema = new ObjectSchema();
        for (RecordComponent field : fields.getRecordComponents()) {
            schema.addProperty(
                    field.getName(), field.getType() == String.class ? new StringSchema() : new BinarySchema());
        }
        return content("multipart/form-data", schema);
    }

    private static Content bytes() {
        return content("application/octet-stream", new BinarySchema());
    }

    private static Content content(String type, Schema<?> schema) {
        return new Content().addMediaType(type, new MediaType().schema(schema));
    }

    @Override
    public void customise(OpenAPI api) {
        ObjectSchema problem = new ObjectSchema();
        List.of("type", "title", "code", "detail").forEach(field -> problem.addProperty(field, new StringSchema()));
        problem.addProperty("status", new IntegerSchema());
        api.info(new Info().title("Sovereign Mesh node").version("1"))
                .schema("Problem", problem)
                .schemaRequirement(
                        "token",
                        new SecurityScheme().type(SecurityScheme.Type.HTTP).scheme("bearer"))
                .security(List.of(new SecurityRequirement().addList("token")));
        EventSchemas.addTo(api);
    }
}
