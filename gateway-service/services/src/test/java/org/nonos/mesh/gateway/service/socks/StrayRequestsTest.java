package org.nonos.mesh.gateway.service.socks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class StrayRequestsTest {

    private static final String PROXY = "127.0.0.1:40513";

    private final AtomicLong nowMillis = new AtomicLong();
    private final List<String> log = new ArrayList<>();
    private final StrayRequests strays = new StrayRequests(nowMillis::get, log::add);

    @Test
    void eachNameIsToldOnce() {
        strays.refused(SocksRefusal.OUTSIDE, PROXY, "example.org");
        strays.refused(SocksRefusal.OUTSIDE, PROXY, "example.org");
        strays.refused(SocksRefusal.OUTSIDE, PROXY, "example.net");
        strays.refused(SocksRefusal.BARE_ADDRESS, PROXY, "192.0.2.7");
        assertThat(log).hasSize(3);
        assertThat(log.get(0)).contains("\"example.org\"").contains(".mesh");
        assertThat(log.get(2)).contains("192.0.2.7").contains("socks5h://127.0.0.1:40513");
    }

    @Test
    void aProgramThatAsksForThousandsFillsNeitherLogNorMemory() {
        for (int i = 0; i < 5_000; i++) {
            strays.refused(SocksRefusal.OUTSIDE, PROXY, "site-" + i + ".example");
        }
        assertThat(log).hasSize(StrayRequests.MAX_TOLD + 1);
        assertThat(log.getLast()).contains("not logged, but are counted");
    }

    @Test
    void aNameCannotForgeALineOfTheLog() {
        strays.refused(SocksRefusal.OUTSIDE, PROXY, "a\r\n12:00 ERROR \u001b[2J\u2028b\u202e%s");
        assertThat(log.getFirst()).contains("\"a??12:00 ERROR ?[2J?b?%s\"");
    }

    @Test
    void whatIsNobodysMistakeIsNotTold() {
        strays.refused(SocksRefusal.TRUNCATED, PROXY, "");
        strays.refused(SocksRefusal.UNREACHABLE, PROXY, "");
        assertThat(log).isEmpty();
        assertThat(strays.lately()).isFalse();
    }

    @Test
    void theFindingEndsTenMinutesAfterTheLastOfThem() {
        assertThat(strays.lately()).isFalse();
        strays.refused(SocksRefusal.OUTSIDE, PROXY, "example.org");
        nowMillis.addAndGet(StrayRequests.REMEMBERED_MILLIS - 1);
        strays.refused(SocksRefusal.OUTSIDE, PROXY, "example.org");
        nowMillis.addAndGet(StrayRequests.REMEMBERED_MILLIS - 1);
        assertThat(strays.lately()).isTrue();
        nowMillis.addAndGet(1);
        assertThat(strays.lately()).isFalse();
    }
}
