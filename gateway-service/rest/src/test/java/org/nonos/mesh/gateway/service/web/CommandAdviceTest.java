package org.nonos.mesh.gateway.service.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandAdviceTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            The list is full; remove some with mesh deny --undo.                | The list is full.
            The port is taken. Remove the service, or choose another with --as. | The port is taken. Remove the service.
            It is stale. Use --fresh; that takes longer. Then try again.        | It is stale. Then try again.
            It asks for clock. Add --allow clock (allow=clock over REST).       | It asks for clock. Add allow=clock.
            It shrank; --allow-shrink (allowShrink over REST) releases it.      | It shrank; allowShrink releases it.
            It is unsorted; make it with tar --sort=name.                       | It is unsorted; make it with tar --sort=name.
            There is no file --x; check the name.                               | There is no file --x.
            The label a--approvals is reserved. Choose b--c, or d.              | The label a--approvals is reserved. Choose b--c, or d.
            """)
    void aProgramIsToldTheCauseButNoOption(String written, String shown) {
        assertThat(CommandAdvice.removeFrom(written)).isEqualTo(shown);
    }
}
