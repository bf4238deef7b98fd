package org.nonos.mesh.gateway.service.socks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SocksRequestTest {

    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    /** @param latin1 one character for each byte */
    private SocksRequest read(String latin1) throws IOException {
        return SocksRequest.read(new ByteArrayInputStream(latin1.getBytes(StandardCharsets.ISO_8859_1)), said);
    }

    private SocksRequest.Refused refusal(String latin1) {
        return catchThrowableOfType(SocksRequest.Refused.class, () -> read(latin1));
    }

    @Test
    void socks4aBringsTheNameAndItsUserIsIsolatedAsInSocks5() throws IOException {
        SocksRequest four = read("\4\1\0\120\0\0\0\1alice\0a.mesh\0");
        assertThat(four.host()).isEqualTo("a.mesh");
        assertThat(four.port()).isEqualTo(80);
        SocksRequest five = read("\5\1\2\1\5alice\0\5\1\0\3\6a.mesh\0\120");
        assertThat(five.host()).isEqualTo("a.mesh");
        assertThat(four.isolation()).isNotEmpty().isEqualTo(five.isolation());
        assertThat(read("\4\1\0\120\0\0\0\1\0a.mesh\0").isolation()).isEmpty();
    }

    @Test
    void aClientThatOnlyLogsInIsServed() throws IOException {
        read("\5\1\2\1\1u\1p\5\1\0\3\6a.mesh\0\120");
        assertThat(said.toByteArray()).containsExactly(5, 2, 1, 0);
    }

    @Test
    void anAddressInsteadOfANameIsRefusedAsTheVersionSaysSo() {
        SocksRequest.Refused four = refusal("\4\1\0\120\300\0\2\7\0");
        assertThat(four.asked()).isEqualTo("192.0.2.7");
        assertThat(four.answer()).startsWith(0, 91).hasSize(8);
        SocksRequest.Refused five = refusal("\5\1\0\5\1\0\1\300\0\2\7\0\120");
        assertThat(five.asked()).isEqualTo("192.0.2.7");
        assertThat(five.answer()).startsWith(5, 8);
        SocksRequest.Refused six = refusal("\5\1\0\5\1\0\4\40\1\15\270\0\0\0\0\0\0\0\0\0\0\0\7\0\120");
        assertThat(six.asked()).isEqualTo("2001:db8:0:0:0:0:0:7");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\5\1\0\5\2\0\3\1a\0\120", "\5\1\0\5\3\0\1\0\0\0\0\0\0", "\4\2\0\120\0\0\0\1\0a\0"})
    void bindAndUdpAreRefused(String request) {
        assertThat(refusal(request).reason()).isEqualTo(SocksRefusal.COMMAND);
    }

    @Test
    void otherProtocolsAreToldApart() {
        assertThat(refusal("CONNECT a.mesh:443 HTTP/1.1\r\n").reason()).isEqualTo(SocksRefusal.HTTP);
        assertThat(refusal("\26\3\1\2\0\1").reason()).isEqualTo(SocksRefusal.TLS);
        assertThat(refusal("\0\0").reason()).isEqualTo(SocksRefusal.NOT_SOCKS);
        assertThat(refusal("").reason()).isEqualTo(SocksRefusal.TRUNCATED);
    }

    @Test
    void noTextOfSocks4IsLongerThanThoseOfSocks5() throws IOException {
        String longest = "u".repeat(255);
        assertThat(read("\4\1\0\120\0\0\0\1" + longest + "\0a.mesh\0").host()).isEqualTo("a.mesh");
        assertThat(refusal("\4\1\0\120\0\0\0\1" + longest + "u\0a.mesh\0").reason())
                .isEqualTo(SocksRefusal.TOO_LONG);
        assertThat(refusal("\4\1\0\120\0\0\0\1\0" + longest + "u\0").reason()).isEqualTo(SocksRefusal.TOO_LONG);
    }
}
