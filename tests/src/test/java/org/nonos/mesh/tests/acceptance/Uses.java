package org.nonos.mesh.tests.acceptance;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/** What a test class has to itself while it runs; see {@link ClassScheduler}. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(SharedMesh.class)
public @interface Uses {

    Resource value();

    /** In the order in which their users start: the longest chains first. */
    enum Resource {
        /** Scripts with network namespaces. */
        NAMESPACES,
        /** The container images. */
        IMAGES,
        /** The nodes of {@link SharedMesh}, which the class gets as a {@link TestMesh} parameter. */
        SHARED_MESH,
        /** As without the annotation. */
        NOTHING
    }
}
