package org.nonos.mesh.tests.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.RecordSchemas;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.http.ResponseEntity;
import org.springframework.util.ClassUtils;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

/** Finds the endpoints and their records for the other tests, and checks the index of paths in docs/reference/rest.md. */
class ApiReferenceTest {

    static final List<Method> ENDPOINTS = endpoints();

    private static List<Method> endpoints() {
        ClassPathScanningCandidateComponentProvider scan = new ClassPathScanningCandidateComponentProvider(false);
        scan.addIncludeFilter(new AnnotationTypeFilter(ApiEndpoint.class));
        return Stream.of(ApiEndpoint.GATEWAY_PACKAGE, ApiEndpoint.APPLICATIONS_PACKAGE)
                .flatMap(name -> scan.findCandidateComponents(name).stream())
                .map(found -> ClassUtils.resolveClassName(String.valueOf(found.getBeanClassName()), null))
                .map(ApiReferenceTest::endpoint)
                .toList();
    }

    private static Method endpoint(Class<?> type) {
        List<Method> mapped = Arrays.stream(type.getDeclaredMethods())
                .filter(method -> AnnotatedElementUtils.hasAnnotation(method, RequestMapping.class))
                .toList();
        assertThat(mapped).as("endpoints of %s", type).hasSize(1);
        return mapped.getFirst();
    }

    @Test
    void theIndexHasTheBeginningOfEveryPath() throws IOException {
        assertThat(ReferencePage.named("rest.md").rows("paths").keySet().stream()
                        .flatMap(paths -> Stream.of(paths.replace("`", "").split(", "))))
                .containsExactlyInAnyOrderElementsOf(ENDPOINTS.stream()
                        .map(endpoint -> "/" + signature(endpoint).split("[/?]")[1])
                        .collect(Collectors.toSet()));
    }

    /** Method, path and the names of the parameters. */
    static String signature(Method endpoint) {
        RequestMapping mapping =
                Objects.requireNonNull(AnnotatedElementUtils.findMergedAnnotation(endpoint, RequestMapping.class));
        String query = Arrays.stream(endpoint.getParameters())
                .filter(parameter -> parameter.isAnnotationPresent(RequestParam.class))
                .map(parameter -> nameOf(parameter) + "=")
                .collect(Collectors.joining("&"));
        return mapping.method()[0] + " " + mapping.path()[0] + (query.isEmpty() ? "" : "?" + query);
    }

    private static String nameOf(Parameter parameter) {
        String stated = parameter.getAnnotation(RequestParam.class).name();
        return stated.isEmpty() ? parameter.getName() : stated;
    }

    static Optional<Parameter> body(Method endpoint) {
        return Arrays.stream(endpoint.getParameters())
                .filter(parameter -> parameter.isAnnotationPresent(RequestBody.class))
                .findFirst();
    }

    static ResolvableType answerType(Method endpoint) {
        ResolvableType type = ResolvableType.forMethodReturnType(endpoint);
        while (Set.<@Nullable Class<?>>of(Mono.class, ResponseEntity.class).contains(type.resolve())) {
            type = type.getGeneric(0);
        }
        return type;
    }

    static String name(Class<?> type) {
        return type.getSimpleName().replaceFirst("Json$", "");
    }

    /** Returns the records that the endpoints take or answer with, and those within them, by name. */
    static Map<String, Class<?>> objects() {
        Set<Class<?>> records = new HashSet<>();
        ENDPOINTS.forEach(endpoint -> {
            RecordSchemas.collect(endpoint.getGenericReturnType(), records);
            body(endpoint).ifPresent(body -> RecordSchemas.collect(body.getParameterizedType(), records));
        });
        // The collector fails if two records have the same name.
        return new TreeMap<>(records.stream().collect(Collectors.toMap(ApiReferenceTest::name, record -> record)));
    }
}
