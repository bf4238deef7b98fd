package org.nonos.mesh.gateway.portmap;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.discovery.Endpoint;

/** Routers that miniupnpd, with which {@code tests/networks} runs, cannot play. */
class PortMapperTest {

    private final List<String> calls = new ArrayList<>();
    private final PortMapper mapper = new PortMapper(40_511, new byte[PortControl.NONCE_BYTES]);
    private String descriptionHead = "";
    private String controlUrl = "http://192.168.1.1/c";

    @Test
    void aSilentRouterIsAskedAgainSoonAndOneThatRefusesIsNot() {
        assertThat(IntStream.range(0, 6).mapToLong(earlier -> PortMapper.pauseSeconds(new Mapping.Silent(), earlier)))
                .containsExactly(15L, 30L, 60L, 120L, 300L, 300L);
        assertThat(PortMapper.pauseSeconds(new Mapping.Refused("UPnP", 606), 0)).isEqualTo(300);
    }

    /** Echoes datagrams, and answers calls of UPnP as it is told to. */
    private Router router(String outside, UnaryOperator<String> onAdd) {
        return new Router() {
            @Override
            public InetAddress ownAddress() {
                return InetAddress.ofLiteral("192.168.1.5");
            }

            @Override
            public Optional<byte[]> ask(byte[] request) {
                return Optional.of(request);
            }

            @Override
            public Optional<String> search(String request) {
                return Optional.of("HTTP/1.1 200 OK\r\nLocation: http://192.168.1.1/d\r\n");
            }

            @Override
            public Optional<String> get(String url) {
                return Optional.of(
                        descriptionHead
                                + "<serviceType>\n urn:schemas-upnp-org:service:WANPPPConnection:1</serviceType><controlURL>c</controlURL>");
            }

            @Override
            public Optional<String> call(String base, String url, String action, String body) {
                if (!URI.create(base).resolve(url).toString().equals(controlUrl)) {
                    return Optional.empty();
                }
                calls.add(body);
                return Optional.of(
                        action.endsWith("Address")
                                ? "<GetExternalIPAddressResponse><NewExternalIPAddress>" + outside + "</"
                                : onAdd.apply(body));
            }
        };
    }

    @ParameterizedTest
    @ValueSource(ints = {725, 402})
    void aPortThatIsTakenAndARouterWithoutLeasesStillGiveAMappingThatIsGivenBack(int error) {
        Router router = router(
                "203.0.113.1",
                add -> add.contains("ExternalPort>40511")
                        ? "<errorCode>718</"
                        : add.contains("Duration>0") ? "AddPortMappingResponse" : "<errorCode>" + error + "</");

        assertThat(mapper.map(router))
                .isEqualTo(new Mapping.Mapped("UPnP", new Endpoint("203.0.113.1", 40_512), 7_200));
        mapper.unmap();
        assertThat(calls.getLast()).contains("DeletePortMapping", "ExternalPort>40512");
    }

    @Test
    void aSecondNatARefusalAndGarbageAreToldApart() {
        assertThat(mapper.map(router("100.64.0.9", _ -> "AddPortMappingResponse")))
                .isEqualTo(new Mapping.NotOutermost());
        assertThat(mapper.map(router("203.0.113.1", _ -> "<errorCode>718</")))
                .isEqualTo(new Mapping.Refused("UPnP", 718));
        assertThat(mapper.map(router("203.0.113.1", _ -> "<errorCode>x</"))).isEqualTo(new Mapping.Silent());
    }

    @ParameterizedTest
    @CsvSource({"http://192.168.1.1:5001, http://192.168.1.1:5001/c", "http://192.168.0.1/, http://192.168.1.1/c"})
    void controlUrlsAreRelativeToUrlBaseUnlessNothingAnswersThere(String base, String answering) {
        descriptionHead = "<URLBase>" + base + "</URLBase>";
        controlUrl = answering;
        assertThat(mapper.map(router("203.0.113.1", _ -> "AddPortMappingResponse")))
                .isInstanceOf(Mapping.Mapped.class);
    }

    private static final EmulatedRouter.Entry NEIGHBOUR = new EmulatedRouter.Entry("192.168.1.9", 40_511, "mesh", 0);

    private int mappedPort(Router router) {
        return ((Mapping.Mapped) mapper.map(router)).outside().port();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PCP", "NAT-PMP", "UPnP"})
    void theGrantedPortIsKeptWhenTheNodesOwnBecomesFreeAndWhenTheRouterRestarts(String protocol) {
        EmulatedRouter router = new EmulatedRouter(protocol);
        router.table.put(40_511, NEIGHBOUR);
        assertThat(mappedPort(router)).isEqualTo(40_512);
        router.table.remove(40_511);
        assertThat(mappedPort(router)).isEqualTo(40_512);
        router.table.clear();
        assertThat(mappedPort(router)).isEqualTo(40_512);
        mapper.unmap();
        assertThat(router.table).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRouterThatRefusesRenewalsKeepsOnePortOpenForADay(boolean namesOwners) {
        EmulatedRouter router = new EmulatedRouter("UPnP");
        router.refusesRenewals = true;
        router.namesOwners = namesOwners;
        for (int renewal = 0; renewal < 24 * 12; renewal++) {
            assertThat(mappedPort(router)).isEqualTo(40_511);
            assertThat(router.table).containsOnlyKeys(40_511);
            router.pass(300);
            if (namesOwners) {
                assertThat(router.table).as("the lease has not run out").isNotEmpty();
            }
        }
        assertThat(router.deletions).isLessThan(14);
    }

    @Test
    void theMappingOfAKilledNodeIsTakenOverButAUsersOwnForwardingIsNot() {
        EmulatedRouter router = new EmulatedRouter("UPnP");
        router.refusesRenewals = true;
        router.table.put(40_511, new EmulatedRouter.Entry(EmulatedRouter.HERE, 40_511, "by hand", 0));
        router.table.put(40_512, new EmulatedRouter.Entry(EmulatedRouter.HERE, 40_512, "mesh", 0));
        router.table.put(40_513, new EmulatedRouter.Entry(EmulatedRouter.HERE, 40_511, "mesh", 0));
        assertThat(mappedPort(router)).isEqualTo(40_513);
        mapper.unmap();
        assertThat(router.table).containsOnlyKeys(40_511, 40_512);
    }

    @Test
    void aPortThatHasGoneToAnotherMachineIsLeftToIt() {
        EmulatedRouter router = new EmulatedRouter("UPnP");
        assertThat(mappedPort(router)).isEqualTo(40_511);
        router.table.put(40_511, NEIGHBOUR);
        assertThat(mappedPort(router)).isEqualTo(40_512);
        router.table.put(40_512, NEIGHBOUR);
        mapper.unmap();
        assertThat(router.table).containsOnlyKeys(40_511, 40_512);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PCP", "NAT-PMP", "UPnP"})
    void noPortStaysOpenOnARouterWithAPrivateAddress(String protocol) {
        EmulatedRouter router = new EmulatedRouter(protocol);
        assertThat(mappedPort(router)).isEqualTo(40_511);
        router.outside = "100.64.0.9";
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(mapper.map(router)).isEqualTo(new Mapping.NotOutermost());
            assertThat(router.table).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PCP", "NAT-PMP", "UPnP"})
    void aMappingIsReleasedAfterAnUnansweredRenewalAndAfterAChangeOfRouter(String protocol) {
        EmulatedRouter first = new EmulatedRouter(protocol);
        EmulatedRouter second = new EmulatedRouter(protocol);
        assertThat(mappedPort(first)).isEqualTo(40_511);
        assertThat(mappedPort(second)).isEqualTo(40_511);
        assertThat(first.table).isEmpty();

        second.protocols = Set.of();
        assertThat(mapper.map(second)).isEqualTo(new Mapping.Silent());
        second.protocols = Set.of(protocol);
        mapper.unmap();
        assertThat(second.table).isEmpty();
    }
}
