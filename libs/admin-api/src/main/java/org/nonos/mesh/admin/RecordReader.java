package org.nonos.mesh.admin;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Binds JSON to records so that nodes of other releases can be read: unknown fields are ignored, and a missing one is null if
 * it is {@link Nullable}, else empty, zero or false. Jackson's own binding does not see that annotation, which is on the type.
 */
final class RecordReader {

    private RecordReader() {}

    static <T> T read(JsonNode json, Class<T> type) {
        return type.cast(value(json, type));
    }

    static <T> Page<T> page(JsonNode json, Class<T> item) {
        String cursor = json.path("nextCursor").asString("");
        return new Page<>(
                json.path("items").valueStream().map(each -> read(each, item)).toList(),
                cursor.isEmpty() ? null : cursor,
                json.path("total").asInt(0));
    }

    private static Object value(JsonNode json, Type type) {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            return generic.getRawType().equals(Map.class)
                    ? map(json, arguments[1])
                    : json.valueStream().map(each -> value(each, arguments[0])).toList();
        }
        Class<?> plain = (Class<?>) type;
        if (plain.isRecord()) {
            return record(json, plain);
        }
        return switch (plain.getSimpleName()) {
            case "String" -> json.asString("");
            case "int", "Integer" -> json.asInt(0);
            case "long", "Long" -> json.asLong(0);
            case "double", "Double" -> json.asDouble(0);
            case "boolean", "Boolean" -> json.asBoolean(false);
            case "JsonNode" -> json;
            default -> throw new IllegalArgumentException("the admin API has no values of " + type);
        };
    }

    private static Map<String, Object> map(JsonNode json, Type valueType) {
        Map<String, Object> map = new LinkedHashMap<>();
        json.properties().forEach(field -> map.put(field.getKey(), value(field.getValue(), valueType)));
        return Collections.unmodifiableMap(map);
    }

    private static Object record(JsonNode json, Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        Object[] values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            RecordComponent component = components[i];
            types[i] = component.getType();
            if (json.hasNonNull(component.getName())
                    || !component.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
                values[i] = value(json.path(component.getName()), component.getGenericType());
            }
        }
        try {
            return type.getConstructor(types).newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("cannot construct " + type, e);
        }
    }
}
