package org.nonos.mesh.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A node that runs for one command does not look for annotated listeners, so beans must implement {@code ApplicationListener}. */
class CommandBeansTest {
    @Test
    void noBeanListensByAnnotation() {
        assertThat(SourceTree.mainSources())
                .isNotEmpty()
                .noneMatch(source -> SourceTree.read(source).contains("@EventListener"));
    }
}
