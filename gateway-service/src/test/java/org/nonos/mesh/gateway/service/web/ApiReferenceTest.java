package org.nonos.mesh.gateway.service.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.Page;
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
 * Every endpoint and every object that one takes or gives has its row in docs/reference/rest.md, and nothing else has one.
 * What a failure says is missing can be copied into the page as it is.
 */
class ApiReferenceTest {

    private static final Path REFERENCE = Path.of("../docs/reference/rest.md");

    /** Explanations are in parentheses behind the name. */
    private static final Pattern EXPLANATION = Pattern.compile("\\([^()]*\\)");

    static final List<Method> ENDPOINTS = endpoints();

    private static List<Method> endpoints() {
        ClassPathScanningCandidateComponentProvider scan = new ClassPathScanningCandidateComponentProvider(false);
        scan.addIncludeFilter(new AnnotationTypeFilter(ApiEndpoint.class));
        return scan.findCandidateComponents(ApiEndpoint.class.getPackageName()).stream()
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
    void everyEndpointHasItsRow() throws IOException {
        assertThat(rows("method and path"))
                .containsExactlyInAnyOrderElementsOf(
                        ENDPOINTS.stream().map(ApiReferenceTest::row).toList());
    }

    @Test
    void everyObjectHasItsRowWithAllOfItsFields() throws IOException {
        Map<String, String> documented = new TreeMap<>();
        for (String row : rows("object")) {
            String[] cells = row.substring(2, row.length() - 2).split(" \\| ", 2);
            documented.put(cells[0], fieldNames(cells[1]));
        }
        Map<String, String> given = new TreeMap<>();
        ENDPOINTS.forEach(endpoint -> {
            collect(endpoint.getGenericReturnType(), given);
            body(endpoint).ifPresent(body -> collect(body.getParameterizedType(), given));
        });
        assertThat(documented).containsExactlyEntriesOf(given);
    }

    /** The rows of the table whose first column has this title. */
    static List<String> rows(String title) throws IOException {
        return Files.readAllLines(REFERENCE).stream()
                .dropWhile(line -> !line.startsWith("| " + title + " |"))
                .skip(2)
                .takeWhile(line -> line.startsWith("|"))
                .toList();
    }

    private static String fieldNames(String cell) {
        String names = cell;
        for (String before = ""; !before.equals(names); ) {
            before = names;
            names = EXPLANATION.matcher(names).replaceAll("");
        }
        return Arrays.stream(names.split(",")).map(String::strip).collect(Collectors.joining(", "));
    }

    /** Method, path and the names of the parameters. */
    static String signature(Method endpoint) {
        RequestMapping mapping =
                Objects.requireNonNull(AnnotatedElementUtils.findMergedAnnotation(endpoint, RequestMapping.class));
        String query = Arrays.stream(endpoint.getParameters())
                .filter(parameter -> parameter.isAnnotationPresent(RequestParam.class))
                .map(parameter -> parameter.getName() + "=")
                .collect(Collectors.joining("&"));
        return mapping.method()[0] + " " + mapping.path()[0] + (query.isEmpty() ? "" : "?" + query);
    }

    private static String row(Method endpoint) {
        return "| `" + signature(endpoint) + "` | "
                + taken(endpoint) + " | " + answer(endpoint) + " | "
                + endpoint.getDeclaringClass().getAnnotation(ApiEndpoint.class).summary() + " |";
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
        ResolvableType type = ResolvableType.forMethodReturnType(endpoint);
        while (Set.<@Nullable Class<?>>of(Mono.class, ResponseEntity.class).contains(type.resolve())) {
            type = type.getGeneric(0);
        }
        Class<?> answer = type.resolve(Object.class);
        if (answer.equals(Page.class)) {
            return "page of " + name(type.getGeneric(0).resolve(Object.class));
        }
        if (answer.equals(Flux.class)) {
            return "stream of " + name(type.getGeneric(0, 0).resolve(Object.class));
        }
        return answer.isRecord() ? name(answer) : "bytes";
    }

    private static String name(Class<?> type) {
        return type.getSimpleName().replaceFirst("Json$", "");
    }

    /** All records within a type, with the names of their fields. */
    private static void collect(Type type, Map<String, String> found) {
        if (type instanceof ParameterizedType generic) {
            Arrays.stream(generic.getActualTypeArguments()).forEach(each -> collect(each, found));
        } else if (type instanceof Class<?> known && known.isRecord()) {
            String fields = Arrays.stream(known.getRecordComponents())
                    .map(RecordComponent::getName)
                    .collect(Collectors.joining(", "));
            String before = found.put(name(known), fields);
            assertThat(before).as("two objects are called %s", name(known)).isIn(null, fields);
            if (before == null) {
                Arrays.stream(known.getRecordComponents()).forEach(part -> collect(part.getGenericType(), found));
            }
        }
    }
}
