package org.nonos.mesh.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.properties.HasModifiers;
import com.tngtech.archunit.junit.ArchTest;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps the packages of {@code libs/api-packages} apart from the internal ones, which any release may change. */
final class ApiRules {
    private static final Set<String> API = SourceTree.read(SourceTree.ROOT.resolve("libs/api-packages"))
            .lines()
            .filter(line -> !line.startsWith("#"))
            .collect(Collectors.toSet());

    private ApiRules() {}

    @ArchTest
    static void everyListedPackageExists(JavaClasses classes) {
        assertThat(API).isNotEmpty().allMatch(classes::containPackage, "has classes");
    }

    @ArchTest
    static void theApiExposesNoInternalType(JavaClasses classes) {
        assertThat(exposedInternalTypes(classes, API))
                .as("Hide these types, or list their packages in libs/api-packages.")
                .isEmpty();
    }

    static List<String> exposedInternalTypes(JavaClasses classes, Set<String> api) {
        return classes.stream()
                .filter(type -> api.contains(type.getPackageName()) && isVisibleType(type))
                .flatMap(type -> typesInSignatures(type)
                        .filter(used ->
                                used.getPackageName().startsWith("org.nonos.") && !api.contains(used.getPackageName()))
                        .map(used -> type.getSimpleName() + " exposes " + used.getName()))
                .distinct()
                .toList();
    }

    private static Stream<JavaClass> typesInSignatures(JavaClass type) {
        return Stream.concat(
                Stream.concat(type.getRawSuperclass().stream(), type.getRawInterfaces().stream()),
                type.getMembers().stream()
                        .filter(ApiRules::isVisible)
                        .flatMap(member -> member.getAllInvolvedRawTypes().stream()));
    }

    private static boolean isVisibleType(JavaClass type) {
        return isVisible(type)
                && type.getEnclosingClass().map(ApiRules::isVisibleType).orElse(true);
    }

    private static boolean isVisible(HasModifiers element) {
        return element.getModifiers().contains(JavaModifier.PUBLIC)
                || element.getModifiers().contains(JavaModifier.PROTECTED);
    }
}
