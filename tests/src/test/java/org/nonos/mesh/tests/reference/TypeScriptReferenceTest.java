package org.nonos.mesh.tests.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.gateway.service.web.RecordSchemas;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/** Generates docs/reference/api.ts from the endpoints and their records, as the OpenAPI document is. */
class TypeScriptReferenceTest {
    private static final String MARKER = "// tests/update-reference generates everything below this line.";
    private static final Pattern FIXED_PATH = Pattern.compile("GET /([^{?]+)(?:\\?.*)?");

    private final List<String> lines = new ArrayList<>();

    @Test
    void theFileDeclaresEveryObjectAndTheAnswerOfEveryFixedPath() throws IOException {
        lines.addAll(List.of("", "declare namespace Api {"));
        lines.add("  interface Page<T> { %s }".formatted(fields(Page.class)));
        declarePaths();
        lines.add("");
        ApiReferenceTest.objects()
                .forEach((name, object) -> lines.add("  interface %s { %s }".formatted(name, fields(object))));
        lines.add("}");

        ReferencePage page = ReferencePage.named("api.ts");
        page.replaceAfter(MARKER, lines);
        page.checkOrWrite();
    }

    private void declarePaths() {
        Map<String, String> lists = new TreeMap<>();
        Map<String, String> answers = new TreeMap<>();
        for (Method endpoint : ApiReferenceTest.ENDPOINTS) {
            Matcher path = FIXED_PATH.matcher(ApiReferenceTest.signature(endpoint));
            ResolvableType answer = ApiReferenceTest.answerType(endpoint);
            if (!path.matches() || !answer.toClass().isRecord()) {
                continue;
            }
            if (path.group().contains("cursor=")) {
                lists.put(path.group(1), typeScript(answer.getGeneric(0)));
            } else {
                answers.put(path.group(1), typeScript(answer));
            }
        }
        declare("Lists", "Maps the path of each list with a cursor to the type of its items.", lists);
        declare("Answers", "Maps each other fixed path to the type of its answer.", answers);
    }

    private void declare(String name, String comment, Map<String, String> typesByPath) {
        lines.addAll(List.of("", "  /** " + comment + " */", "  interface " + name + " {"));
        typesByPath.forEach((path, type) -> lines.add("    '" + path + "': " + type + ";"));
        lines.add("  }");
    }

    private static String fields(Class<?> object) {
        return Stream.of(object.getRecordComponents())
                .map(TypeScriptReferenceTest::field)
                .collect(Collectors.joining("; "));
    }

    /** The node sends null for a nullable field, and a request may leave such a field out. */
    private static String field(RecordComponent component) {
        String form = RecordSchemas.isNullable(component) ? "%s?: %s | null" : "%s: %s";
        return form.formatted(component.getName(), typeScript(ResolvableType.forType(component.getGenericType())));
    }

    private static String typeScript(ResolvableType type) {
        Class<?> raw = ClassUtils.resolvePrimitiveIfNecessary(type.toClass());
        if (type.getType() instanceof TypeVariable<?> variable && raw == Object.class) {
            return variable.getName();
        }
        return switch (raw.getSimpleName()) {
            case "String" -> "string";
            case "Boolean" -> "boolean";
            case "Integer", "Long", "Double" -> "number";
            case "List" -> typeScript(type.getGeneric(0)) + "[]";
            case "Map" -> "Record<string, " + typeScript(type.getGeneric(1)) + ">";
            case "Page" -> "Page<" + typeScript(type.getGeneric(0)) + ">";
            default -> {
                assertThat(raw).as("Add a TypeScript type for %s here.", raw).isRecord();
                yield ApiReferenceTest.name(raw);
            }
        };
    }
}
