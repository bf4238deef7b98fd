package org.nonos.mesh.gateway.overlay;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.protocol.discovery.OverlayEndpoint;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * One connection to the control port of {@code tor} or {@code anon}, and the onion services that live as long as it does
 * (control-spec §3.27, §4.1.25). One thread at a time.
 */
public final class DaemonSession {

    /** A client that asks a directory which has no descriptor yet hangs for minutes, and the uploads take a moment. */
    static final long SETTLE_MILLIS = 5_000;

    private static final Pattern UPLOADED = Pattern.compile("HS_DESC UPLOADED ([a-z2-7]{56})\\b.*");

    /** @param forLinks one stream to a circuit, which is all that a link needs */
    public record Service(OnionKey key, int port, int targetPort, boolean forLinks) {}

    /**
     * @param socks "address:port" of each of its SOCKS ports on TCP
     * @param open its control port lets in anybody
     */
    public record Daemon(String version, List<String> socks, boolean open) {}

    private final OverlayEndpoint.Network network;
    private final ControlPort port;
    private final Daemon daemon;
    private final List<String> suffixes;
    private final Map<Service, String> names = new HashMap<>();
    private final Set<String> uploaded = new HashSet<>();
    private final Map<String, Long> uploadedAtMillis = new HashMap<>();

    /** Shows in the first address that the daemon gives. */
    private volatile String suffix;

    /**
     * @throws IOException whose message says to the operator what is wrong, here and below
     */
    public DaemonSession(ControlWire wire, OverlayEndpoint.Network network, byte[] password, RandomGenerator random)
            throws IOException {
        this.network = network;
        this.port = new ControlPort(wire, this::event);
        boolean open = ControlLogin.run(port, wire, network, password, random);
        String version = need("GETINFO version").find("version=(\\S{1,40})").orElse("unknown");
        List<String> socks =
                need("GETINFO net/listeners/socks").findAll("\"((?:[\\d.]{7,15}|\\[[\\p{XDigit}:]{2,39}]):\\d{1,5})\"");
        need("SETEVENTS HS_DESC");
        this.daemon = new Daemon(version, socks, open);
        // Anyone's addresses ended in .anon before 0.4.10.
        this.suffixes = network == OverlayEndpoint.Network.ANYONE
                ? List.of(network.suffix(), "anon")
                : List.of(network.suffix());
        this.suffix = network.suffix();
    }

    private ControlPort.Reply need(String command) throws IOException {
        ControlPort.Reply reply = port.ask(command);
        if (!reply.isOk()) {
            throw new IOException("it refuses " + command.split(" ", 2)[0] + " with " + reply.refusal());
        }
        return reply;
    }

    private void event(String text) {
        Matcher upload = UPLOADED.matcher(text);
        if (upload.matches() && names.containsValue(upload.group(1))) {
            uploaded.add(upload.group(1));
        }
    }

    public Daemon daemon() {
        return daemon;
    }

    /** What this daemon and its clients call the service with that key. For any thread. */
    public String host(Bytes32 key) {
        return new OverlayEndpoint(network, key, 1).name(suffix) + "." + suffix;
    }

    /** Adds and deletes, so that these are the services; then takes the daemon's news for so long. */
    public void keep(Collection<Service> wanted, long waitMillis, long nowMillis) throws IOException {
        for (Service old : List.copyOf(names.keySet())) {
            if (!wanted.contains(old)) {
                delete(old);
            }
        }
        for (Service service : wanted) {
            if (!names.containsKey(service)) {
                add(service);
            }
        }
        port.listen(waitMillis);
        uploaded.forEach(name -> uploadedAtMillis.putIfAbsent(name, nowMillis));
    }

    private void add(Service service) throws IOException {
        String command = "ADD_ONION ED25519-V3:" + service.key.secret()
                + (service.forLinks ? " Flags=DiscardPK,MaxStreamsCloseCircuit MaxStreams=1" : " Flags=DiscardPK")
                + " Port=" + service.port + ",127.0.0.1:" + service.targetPort;
        // Only newer builds of Tor know proof of work.
        ControlPort.Reply guarded = port.ask(command + " PoWDefensesEnabled=1");
        String name = (guarded.isOk() ? guarded : need(command))
                .find("ServiceID=([a-z2-7]{56})")
                .orElse("");
        suffix = suffixes.stream()
                .filter(word -> new OverlayEndpoint(network, service.key.publicKey(), 1)
                        .name(word)
                        .equals(name))
                .findFirst()
                .orElseThrow(() -> new IOException("its addresses are not those of "
                        + network.carrier().id() + "; it is the other network's daemon, or too old"));
        names.put(service, name);
    }

    /** The next {@link #keep} adds it anew, if it is wanted. */
    public void delete(Service service) throws IOException {
        String name = names.remove(service);
        if (name != null) {
            uploaded.remove(name);
            uploadedAtMillis.remove(name);
            need("DEL_ONION " + name);
        }
    }

    /** Whether its descriptor has been with the directories for long enough. */
    public boolean isPublished(Service service, long nowMillis) {
        Long since = uploadedAtMillis.get(names.get(service));
        return since != null && nowMillis - since >= SETTLE_MILLIS;
    }
}
