package org.nonos.mesh.gateway.service.web;

import io.swagger.v3.oas.models.media.Schema;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Says in OpenAPI which fields of a record are required and which may be null, because springdoc does not read JSpecify's annotations on them. */
public final class RecordSchemas {

    private RecordSchemas() {}

    /** Adds to {@code found} every record class that occurs in the type, in its type arguments, or in the fields of those records. */
    public static void collect(Type type, Set<Class<?>> found) {
        if (type instanceof ParameterizedType generic) {
            Arrays.stream(generic.getActualTypeArguments()).forEach(each -> collect(each, found));
        } else if (type instanceof Class<?> known && known.isRecord() && found.add(known)) {
            Arrays.stream(known.getRecordComponents()).forEach(field -> collect(field.getGenericType(), found));
        }
    }

    public static boolean isNullable(RecordComponent field) {
        return field.getAnnotatedType().isAnnotationPresent(Nullable.class);
    }

    static List<String> fieldsThatAreNeverNull(Class<?> record) {
        return Arrays.stream(record.getRecordComponents())
                .filter(field -> !isNullable(field))
                .map(RecordComponent::getName)
                .toList();
    }

    /** Allows null in the fields that are not required, except in lists, for which {@link JsonBodies} refuses it. */
    static void require(Schema<?> schema, List<String> required) {
        schema.setRequired(required);
        for (String name : schema.getProperties().keySet()) {
            Schema<?> field = field(schema, name);
            if (!required.contains(name) && field.getItems() == null) {
                allowNull(field);
            }
        }
    }

    static Schema<?> field(Schema<?> schema, String name) {
        return Objects.requireNonNull(schema.getProperties().get(name));
    }

    private static <T> void allowNull(Schema<T> field) {
        if (field.get$ref() != null) {
            field.addAnyOfItem(new Schema<>().$ref(field.get$ref()))
                    .addAnyOfItem(new Schema<>().types(Set.of("null")))
                    .set$ref(null);
            return;
        }
        field.setTypes(new LinkedHashSet<>(Objects.requireNonNull(field.getTypes())));
        field.addType("null");
        if (field.getEnum() != null) {
            field.setEnum(new ArrayList<>(field.getEnum()));
            field.addEnumItemObject(null);
        }
    }
}
