package org.nonos.mesh.tests.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.Content;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.EventStream;
import org.nonos.mesh.admin.NoContent;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.PagedList;
import org.nonos.mesh.admin.Route;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.FetchOptions;
import org.nonos.mesh.admin.capsule.ProofApi;
import org.nonos.mesh.admin.event.EventApi;
import org.nonos.mesh.admin.event.EventType;
import org.nonos.mesh.admin.receipt.ReceiptApi;
import org.nonos.mesh.admin.rollout.ApprovalsJson;
import org.nonos.mesh.admin.rollout.RolloutApi;
import org.nonos.mesh.admin.run.RunApi;
import org.nonos.mesh.admin.run.RunOptions;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.ResolvableType;
import org.springframework.core.type.filter.RegexPatternTypeFilter;
import org.springframework.http.ResponseEntity;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The calls of libs/admin-api and the server's endpoints agree in method, path, parameters, body and answer. */
class ClientContractTest {

    @Test
    void everyEndpointHasACallAndEveryCallAnEndpoint() throws ReflectiveOperationException {
        Map<Route, Set<String>> served = new HashMap<>();
        for (Method endpoint : ApiReferenceTest.ENDPOINTS) {
            String signature = ApiReferenceTest.signature(endpoint);
            String[] parts = signature.split(" /|\\?");
            served.put(new Route(parts[0], parts[1], takes(endpoint), answers(endpoint)), parameters(signature));
        }
        Map<Route, Set<String>> called = new HashMap<>();
        for (Call<?> call : calls()) {
            assertThat(call.target()).doesNotContain("{");
            called.computeIfAbsent(call.route(), _ -> new TreeSet<>()).addAll(parameters(call.target()));
        }

        assertThat(called).isNotEmpty().containsExactlyInAnyOrderEntriesOf(served);
    }

    @Test
    void theErrorCodesAreThoseOfTheReference() throws IOException, IllegalAccessException {
        List<Object> constants = new ArrayList<>();
        for (Field constant : ErrorCodes.class.getFields()) {
            constants.add(constant.get(null));
        }

        assertThat(constants)
                .containsExactlyInAnyOrderElementsOf(ReferencePage.named("rest.md").rows("code").keySet().stream()
                        .flatMap(codes ->
                                Arrays.stream(codes.replaceAll("[` ]", "").split(",")))
                        .toList());
    }

    private static Set<String> parameters(String target) {
        return Pattern.compile("[?&](\\w+)=")
                .matcher(target)
                .results()
                .map(name -> name.group(1))
                .collect(Collectors.toSet());
    }

    private static Class<?> takes(Method endpoint) {
        return ApiReferenceTest.body(endpoint)
                .<Class<?>>map(body -> body.getType())
                .orElse(
                        List.of(endpoint.getParameterTypes()).contains(ServerHttpRequest.class)
                                ? Content.class
                                : NoContent.class);
    }

    private static List<Class<?>> answers(Method endpoint) {
        ResolvableType type = ResolvableType.forMethodReturnType(endpoint);
        while (type.toClass() == Mono.class || type.toClass() == ResponseEntity.class) {
            type = type.getGeneric(0);
        }
        Class<?> answer = type.toClass();
        if (answer == Page.class) {
            return List.of(Page.class, type.getGeneric(0).toClass());
        }
        if (answer == Flux.class) {
            return List.of(EventStream.class, type.getGeneric(0, 0).toClass());
        }
        if (answer == byte[].class || List.of(endpoint.getParameterTypes()).contains(ServerHttpResponse.class)) {
            return List.of(Content.class);
        }
        return List.of(answer == void.class || answer == Void.class ? NoContent.class : answer);
    }

    private static List<Call<?>> calls() throws ReflectiveOperationException {
        var scan = new ClassPathScanningCandidateComponentProvider(false);
        scan.addIncludeFilter(new RegexPatternTypeFilter(Pattern.compile(".*Api")));
        List<Call<?>> calls = new ArrayList<>();
        for (var found : scan.findCandidateComponents(Call.class.getPackageName())) {
            for (Method factory : Class.forName(found.getBeanClassName()).getMethods()) {
                if (Modifier.isStatic(factory.getModifiers())
                        && !List.of(factory.getParameterTypes()).contains(Call.class)) {
                    Object made = factory.invoke(null, samples(factory));
                    calls.add(made instanceof PagedList<?> list ? list.page(1, "x") : (Call<?>) made);
                }
            }
        }
        calls.addAll(callsWithProofs());
        calls.add(CapsuleApi.list()
                .where("publisher", "x")
                .where("name", "x")
                .where("held", "true")
                .where("order", "newest")
                .page(1, "x"));
        calls.add(ReceiptApi.list().where("capsule", "x").page(1, "x"));
        return calls;
    }

    /** These factories add a parameter to another call, so they are tried on the calls that they are documented for. */
    private static List<Call<?>> callsWithProofs() {
        List<Call<?>> calls = new ArrayList<>();
        calls.add(CapsuleApi.withProof(CapsuleApi.publish(new byte[1], "x", "x"), new byte[1]));
        calls.add(RolloutApi.withBase(
                RolloutApi.upload("x", HttpRequest.BodyPublishers.noBody(), "x", "x", 7, null, null), "x", 7));
        calls.add(RolloutApi.withPublic(
                RolloutApi.upload("x", HttpRequest.BodyPublishers.noBody(), "x", "x", 7, null, null), true));
        calls.add(RolloutApi.withPublic(RolloutApi.stageApprovals("x", new ApprovalsJson(List.of("x"))), true));
        calls.add(EventApi.follow(7, Set.of(EventType.LINK_UP), Set.of("x")).query("fetch", true));
        for (Call<?> call : List.of(
                EventApi.follow(7),
                ProofApi.evidence("x").query("fetch", true),
                CapsuleApi.show("x"),
                CapsuleApi.content("x"),
                CapsuleApi.fetch("x", FetchOptions.DEFAULT),
                RunApi.start("x", new byte[1], RunOptions.DEFAULT),
                RunApi.serve("x", "x", true))) {
            calls.add(CapsuleApi.requiring(call, List.of("x")));
        }
        return calls;
    }

    /** None is a default value, so that a call sends every parameter that it can. */
    private static Object[] samples(Executable taker) throws ReflectiveOperationException {
        List<Object> samples = new ArrayList<>();
        for (Class<?> type : taker.getParameterTypes()) {
            samples.add(
                    switch (type.getSimpleName()) {
                        case "String" -> "x";
                        case "int", "Integer" -> 7;
                        case "long", "Long" -> 7L;
                        case "boolean", "Boolean" -> true;
                        case "byte[]" -> new byte[1];
                        case "List" -> List.of("x");
                        case "Map" -> Map.of();
                        case "Set" -> Set.of();
                        case "BodyPublisher" -> HttpRequest.BodyPublishers.noBody();
                        default -> {
                            Constructor<?> fullest = Collections.max(
                                    List.of(type.getConstructors()),
                                    Comparator.comparingInt(Constructor::getParameterCount));
                            yield fullest.newInstance(samples(fullest));
                        }
                    });
        }
        return samples.toArray();
    }
}
