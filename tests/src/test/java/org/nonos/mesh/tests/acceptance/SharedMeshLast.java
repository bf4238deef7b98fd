package org.nonos.mesh.tests.acceptance;

import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the classes that use the {@link SharedMesh} after all others, so that its nodes live no longer than their tests. */
public final class SharedMeshLast implements ClassOrderer {

    @Override
    public void orderClasses(ClassOrdererContext context) {
        context.getClassDescriptors()
                .sort(Comparator.comparing(SharedMeshLast::usesIt).thenComparing(ClassDescriptor::getDisplayName));
    }

    private static boolean usesIt(ClassDescriptor test) {
        return test.findRepeatableAnnotations(ExtendWith.class).stream()
                .anyMatch(it -> List.of(it.value()).contains(SharedMesh.class));
    }
}
