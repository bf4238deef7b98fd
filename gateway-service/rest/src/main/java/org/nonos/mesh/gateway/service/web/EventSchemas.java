package org.nonos.mesh.gateway.service.web;

import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Collectors;
import org.nonos.mesh.admin.event.EventType;
import org.springframework.util.StringUtils;

/** Describes the types of the stream's events in OpenAPI, from their definitions. */
final class EventSchemas {

    private EventSchemas() {}

    static void addTo(OpenAPI api) {
        StringSchema types = new StringSchema();
        types.description("The event's type. The schema of its attributes says what it means.");
        for (EventType type : EventType.values()) {
            String name = Arrays.stream(type.id().split("-"))
                    .map(StringUtils::capitalize)
                    .collect(Collectors.joining("", "", "Attributes"));
            ObjectSchema attributes = new ObjectSchema();
            attributes.description("The attributes of an event of the type `%s`, which the node %s. %s"
                    .formatted(type.id(), keeping(type), type.description()));
            type.attributes()
                    .forEach(it -> attributes.addProperty(it.id(), new StringSchema().description(it.description())));
            api.schema(name, attributes);
            types.addEnumItem(type.id());
        }
        Schema<?> event = api.getComponents().getSchemas().get("NodeEvent");
        Objects.requireNonNull(event).addProperty("type", types);
    }

    private static String keeping(EventType type) {
        return switch (type.kept()) {
            case DISK -> "keeps on disk";
            case MEMORY -> "keeps in memory";
            case NOWHERE -> "does not keep";
        };
    }
}
