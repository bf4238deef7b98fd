package org.nonos.mesh.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.admin.capsule.CapsuleJsonBuilder;
import org.nonos.mesh.admin.capsule.TransferJsonBuilder;
import org.nonos.mesh.admin.follow.FollowJsonBuilder;
import org.nonos.mesh.admin.zone.ReadJsonBuilder;
import org.nonos.mesh.admin.zone.ZoneJsonBuilder;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Compares each builder with its record, so that a new component cannot be forgotten or put in another's place. */
@ParameterizedClass
@ValueSource(
        classes = {
            ZoneJsonBuilder.class,
            FollowJsonBuilder.class,
            TransferJsonBuilder.class,
            CapsuleJsonBuilder.class,
            ReadJsonBuilder.class
        })
class BuildersTest {
    private static final Map<Class<?>, Object> SAMPLES = Map.of(
            String.class,
            "text",
            int.class,
            7,
            long.class,
            7L,
            Long.class,
            7L,
            boolean.class,
            true,
            Boolean.class,
            true,
            List.class,
            List.of("item"),
            Map.class,
            Map.of("key", "value"));

    @Parameter
    Class<?> type;

    @Test
    void eachComponentHasAMethodThatSetsIt() throws ReflectiveOperationException {
        for (RecordComponent component : components()) {
            Object builder = type.getConstructor().newInstance();
            Object value = sampleOf(component.getType());
            type.getMethod(component.getName(), component.getType()).invoke(builder, value);
            assertThat(read(builder, component)).as(component.getName()).isEqualTo(value);
        }
    }

    @Test
    void onlyNullableComponentsAreNullByDefault() throws ReflectiveOperationException {
        for (RecordComponent component : components()) {
            assertThat(read(type.getConstructor().newInstance(), component) == null)
                    .as(component.getName())
                    .isEqualTo(component.getAnnotatedType().isAnnotationPresent(Nullable.class));
        }
    }

    private RecordComponent[] components() throws NoSuchMethodException {
        return type.getMethod("build").getReturnType().getRecordComponents();
    }

    private Object read(Object builder, RecordComponent component) throws ReflectiveOperationException {
        return component.getAccessor().invoke(type.getMethod("build").invoke(builder));
    }

    private static Object sampleOf(Class<?> wanted) {
        return wanted.isRecord()
                ? JsonMapper.shared()
                        .readerFor(wanted)
                        .without(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                        .readValue("{}")
                : Objects.requireNonNull(SAMPLES.get(wanted), wanted.getName());
    }
}
