package org.nonos.mesh.gateway.service.web;

import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.media.IntegerSchema;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.nonos.mesh.admin.event.EventType;
import org.springframework.util.StringUtils;

/** Describes the stream's events in OpenAPI, from their definitions. */
final class EventSchemas {

    private EventSchemas() {}

    static void addTo(OpenAPI api) {
        StringBuilder types = new StringBuilder("A later release may add types.\n");
        for (EventType type : EventType.values()) {
            String name = Arrays.stream(type.id().split("-"))
                    .map(StringUtils::capitalize)
                    .collect(Collectors.joining("", "", "Attributes"));
            ObjectSchema attributes = new ObjectSchema();
            attributes.description("The attributes of an event of the type " + type.id() + ". " + type.description());
            type.attributes()
                    .forEach(it -> attributes.addProperty(it.id(), new StringSchema().description(it.description())));
            api.schema(name, attributes);
            types.append("\n- `")
                    .append(type.id())
                    .append("` has ")
                    .append(name)
                    .append(". ")
                    .append(type.description());
        }
        ObjectSchema event = new ObjectSchema();
        event.addProperty("id", new IntegerSchema().format("int64"))
                .addProperty("type", new StringSchema().description(types.toString()))
                .addProperty("atMillis", new IntegerSchema().format("int64"))
                .addProperty("attributes", new ObjectSchema().additionalProperties(new StringSchema()))
                .addProperty("operatorEvent", new Schema<>().$ref("OperatorEventJson"));
        event.setRequired(List.of("id", "type", "atMillis", "attributes"));
        api.schema("NodeEvent", event);
    }
}
