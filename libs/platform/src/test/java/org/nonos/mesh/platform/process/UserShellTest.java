package org.nonos.mesh.platform.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class UserShellTest {
    @Test
    void aPublishersTextCannotAddACommandOnWindows() {
        assertThat(UserShell.inertForCmd("1\" & a | b > c < (d) ^ %E% !F!\r\n"))
                .isEqualTo("1_ _ a _ b _ c _ _d_ _ _E_ _F___");
        assertThat(UserShell.inertForCmd("café 1.2.3-rc.1+build")).isEqualTo("café 1.2.3-rc.1+build");
    }
}
