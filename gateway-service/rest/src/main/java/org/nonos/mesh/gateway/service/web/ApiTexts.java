package org.nonos.mesh.gateway.service.web;

import io.swagger.v3.core.util.AnnotationsUtils;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.parameters.Parameter;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.springframework.core.io.ClassPathResource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads what people have written in docs/reference/openapi.yaml, which the build puts into this jar: the descriptions,
 * the enumerations, and the fields that a request needs. The rest of that file is generated from the code.
 */
final class ApiTexts {

    private final JsonNode file;

    ApiTexts() {
        try (InputStream in = new ClassPathResource("openapi.yaml").getInputStream()) {
            file = JsonMapper.shared().valueToTree(new Yaml().<Map<String, Object>>load(in));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String introduction() {
        return file.at("/info/description").asString("");
    }

    void describe(Operation operation) {
        List<JsonNode> written = file.path("paths").findParents("operationId").stream()
                .filter(it -> it.path("operationId").asString().equals(operation.getOperationId()))
                .flatMap(it -> it.path("parameters").valueStream())
                .toList();
        for (Parameter parameter : Objects.requireNonNullElse(operation.getParameters(), List.<Parameter>of())) {
            written.stream()
                    .filter(it -> it.path("name").asString().equals(parameter.getName()))
                    .forEach(it -> {
                        if (parameter.getDescription() == null) {
                            parameter.setDescription(it.path("description").asString(null));
                        }
                        // Parameters of the same Java type share one schema.
                        parameter.setSchema(AnnotationsUtils.clone(parameter.getSchema(), true));
                        copyEnumeration(it.path("schema"), parameter.getSchema());
                    });
        }
    }

    void describe(String name, Schema<?> schema) {
        copy(schema(name), schema);
    }

    List<String> requiredFields(String name) {
        return schema(name)
                .path("required")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }

    private JsonNode schema(String name) {
        return file.at("/components/schemas").path(name);
    }

    /** Copies the file's descriptions and enumerations into a schema and its fields, except where the code has set them. */
    private static void copy(JsonNode written, Schema<?> schema) {
        if (schema.getDescription() == null) {
            schema.setDescription(written.path("description").asString(null));
        }
        copyEnumeration(written, schema);
        if (schema.getProperties() != null) {
            schema.getProperties()
                    .keySet()
                    .forEach(name -> copy(written.path("properties").path(name), RecordSchemas.field(schema, name)));
        }
    }

    @SuppressWarnings("unchecked") // The values have the schema's type, or a test fails.
    private static void copyEnumeration(JsonNode written, Schema<?> schema) {
        if (schema.getItems() != null) {
            copyEnumeration(written.path("items"), schema.getItems());
        } else if (written.has("enum") && schema.getEnum() == null) {
            ((Schema<Object>) schema)
                    .setEnum(written.path("enum")
                            .valueStream()
                            .filter(value -> !value.isNull())
                            .map(value -> JsonMapper.shared().treeToValue(value, Object.class))
                            .toList());
        }
    }
}
