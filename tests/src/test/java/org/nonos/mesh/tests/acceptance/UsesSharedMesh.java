package org.nonos.mesh.tests.acceptance;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/** Marks a test class that gets the nodes of {@link SharedMesh} as a {@link TestMesh} parameter. Such classes take turns. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(SharedMesh.class)
public @interface UsesSharedMesh {

    /** A class that changes the nodes much takes its turn after the others. */
    boolean last() default false;
}
