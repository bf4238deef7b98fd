package org.nonos.mesh.tests.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.util.ClassUtils;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Generates the tables of endpoints and objects in docs/reference/rest.md. The explanations of fields are written in the
 * page, in parentheses after a field's name, and are kept for as long as the field exists.
 */
class ApiReferenceTest {

    /** An explanation may contain one further level of parentheses, as a Markdown link does. */
    private static final Pattern FIELD = Pattern.compile("(\\w+)(?: \\((?:[^()]++|\\([^()]*\\))*\\))?");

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
    void thePageHasEveryEndpointAndEveryObjectWithItsFields() throws IOException {
        Map<String, Class<?>> objects = objects();
        ReferencePage page = ReferencePage.named("rest.md");
        Map<String, List<String>> written = page.rows("object");
        page.replaceRows(
                "method and path", ENDPOINTS.stream().map(ApiReferenceTest::row).toList());
        page.replaceRows(
                "object",
                objects.keySet().stream()
                        .map(name -> List.of(
                                name,
                                explained(
                                        fields(objects.get(name)),
                                        written.getOrDefault(name, List.of("")).getLast())))
                        .toList());
        page.checkOrWrite();
    }

    private static String explained(List<String> fields, String written) {
        Map<String, String> explanations = new TreeMap<>();
        FIELD.matcher(written).results().forEach(field -> explanations.put(field.group(1), field.group()));
        return fields.stream()
                .map(field -> explanations.getOrDefault(field, field))
                .collect(Collectors.joining(", "));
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

    private static List<String> row(Method endpoint) {
        return List.of(
                ReferencePage.code(signature(endpoint)),
                taken(endpoint),
                answer(endpoint),
                endpoint.getDeclaringClass().getAnnotation(ApiEndpoint.class).summary());
    }

    private static String taken(Method endpoint) {
        boolean bytes = Arrays.asList(endpoint.getParameterTypes()).contains(ServerHttpRequest.class);
        return body(endpoint).map(body -> name(body.getType())).orElse(bytes ? "bytes" : "–");
    }

    static Optional<Parameter> body(Method endpoint) {
        return Arrays.stream(endpoint.getParameters())
                .filter(parameter -> parameter.isAnnotationPresent(RequestBody.class))
                .findFirst();
    }

    private static String answer(Method endpoint) {
        ResponseStatus status = AnnotatedElementUtils.findMergedAnnotation(endpoint, ResponseStatus.class);
        String code = status == null ? "" : status.code().value() + " ";
        return (code + (status != null && status.code() == HttpStatus.NO_CONTENT ? "" : type(endpoint))).strip();
    }

    /** An endpoint that returns nothing writes bytes by itself. */
    private static String type(Method endpoint) {
        ResolvableType type = answerType(endpoint);
        Class<?> answer = type.resolve(Object.class);
        if (answer.equals(Page.class)) {
            return "page of " + name(type.getGeneric(0).resolve(Object.class));
        }
        if (answer.equals(Flux.class)) {
            return "stream of " + name(type.getGeneric(0, 0).resolve(Object.class));
        }
        return answer.isRecord() ? name(answer) : "bytes";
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
        Map<String, Class<?>> objects = new TreeMap<>();
        ENDPOINTS.forEach(endpoint -> {
            collect(endpoint.getGenericReturnType(), objects);
            body(endpoint).ifPresent(body -> collect(body.getParameterizedType(), objects));
        });
        return objects;
    }

    private static void collect(Type type, Map<String, Class<?>> found) {
        if (type instanceof ParameterizedType generic) {
            Arrays.stream(generic.getActualTypeArguments()).forEach(each -> collect(each, found));
        } else if (type instanceof Class<?> known && known.isRecord()) {
            Class<?> before = found.put(name(known), known);
            assertThat(before).as("two objects are called %s", name(known)).isIn(null, known);
            if (before == null) {
                Arrays.stream(known.getRecordComponents()).forEach(part -> collect(part.getGenericType(), found));
            }
        }
    }

    private static List<String> fields(Class<?> object) {
        return Arrays.stream(object.getRecordComponents())
                .map(RecordComponent::getName)
                .toList();
    }
}
