package org.nonos.mesh.protocol.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LinkEndTest {
    @Test
    void everyReasonSurvivesItsCode() {
        assertThat(LinkEnd.values()).allMatch(end -> LinkEnd.ofCode(end.code()) == end);
    }

    @Test
    void onlyALinkThatBrokeCountsAgainstUptime() {
        assertThat(LinkEnd.values())
                .filteredOn(end -> !end.isOrderly())
                .extracting(LinkEnd::code)
                .containsExactly("peer-closed", "connection-lost", "idle-timeout", "slow-peer");
        assertThat(LinkEnd.ofCode("of-a-later-version").isOrderly()).isTrue();
    }
}
