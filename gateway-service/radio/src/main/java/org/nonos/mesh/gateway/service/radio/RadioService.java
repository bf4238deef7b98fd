package org.nonos.mesh.gateway.service.radio;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.radio.AirObjectJson;
import org.nonos.mesh.admin.radio.BroadcastJson;
import org.nonos.mesh.admin.radio.RadioJson;
import org.nonos.mesh.admin.radio.RadioPortJson;
import org.nonos.mesh.gateway.radio.Carousel;
import org.nonos.mesh.gateway.radio.Modem;
import org.nonos.mesh.gateway.radio.OwnBeacon;
import org.nonos.mesh.gateway.radio.PortAddress;
import org.nonos.mesh.gateway.radio.RadioEffect;
import org.nonos.mesh.gateway.radio.RadioSettings;
import org.nonos.mesh.gateway.radio.Receiver;
import org.nonos.mesh.gateway.radio.SignedSymbol;
import org.nonos.mesh.gateway.radio.Transmitter;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.health.FindingSource;
import org.nonos.mesh.gateway.service.key.IdentityCustody;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.service.realm.RealmService;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.loop.PeriodicTask;
import org.nonos.mesh.kit.store.StoreTrouble;
import org.nonos.mesh.protocol.air.AirFrame;
import org.nonos.mesh.protocol.air.Cargo;
import org.nonos.mesh.protocol.air.FrameFile;
import org.nonos.mesh.protocol.air.ObjectHead;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.text.Plurals;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/** The station behind one lock: its ports' threads and the admin API take turns at receiver and transmitters. */
public final class RadioService implements SmartLifecycle, RadioPort.Station, FindingSource {

    private static final Logger LOG = LoggerFactory.getLogger(RadioService.class);
    private static final long UPKEEP_SECONDS = 30;

    /** With so many, discovery finds the rest. */
    private static final int ENOUGH_LINKS = 8;

    private static final Finding OUTSIDE = Finding.info(
            "GATEWAY-RADIO-OUTSIDE",
            "The mesh is closed, but radio is not encrypted. Anybody in range can read this node's id, the addresses in its beacons, and all that it broadcasts.",
            "If that is not intended, start the node without --transmit.");

    private final RadioSettings settings;
    private final int serialSpeed;
    private final Realm realm;
    private final CargoClient cargo;
    private final Links links;
    private final LongSupplier wallMillis;
    private final RandomGenerator random;
    private final Consumer<String> refusals;
    private final RadioStore store;
    private final OwnBeacon own;
    private final Receiver receiver;
    private final Deliveries deliveries;
    private final List<RadioPort> ports = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService upkeep = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("mesh-gateway-radio").daemon(true).factory());
    private volatile OptionalLong clockAheadMillis = OptionalLong.empty();
    private volatile long airtimeWaitMillis;
    private volatile boolean running;

    RadioService(
            RadioProperties properties,
            Realm realm,
            RealmService members,
            IdentityCustody identity,
            CargoClient cargo,
            Links links,
            LongSupplier wallMillis,
            RandomGenerator random,
            Consumer<String> refusals) {
        this.settings = properties.toSettings();
        this.serialSpeed = properties.serialSpeed();
        this.realm = realm;
        this.cargo = cargo;
        this.links = links;
        this.wallMillis = wallMillis;
        this.random = random;
        this.refusals = refusals;
        this.store = new RadioStore(identity.folder().path());
        this.own = new OwnBeacon(realm, identity.key(), settings.endpoints(), store.sequence());
        this.receiver = new Receiver(
                realm, links.self(), members.isClosed() ? Optional.of(members::isMember) : Optional.empty());
        this.deliveries = new Deliveries(cargo::deliver, store, this::lost);
    }

    private Clocks now() {
        return new Clocks(wallMillis.getAsLong(), System.nanoTime() / 1_000);
    }

    @Override
    public synchronized void start() {
        store.restore(symbols -> receiver.restore(symbols, now().steadyMillis(), effect -> {
            if (!(effect instanceof RadioEffect.Keep)) {
                carryOut(effect);
            }
        }));
        settings.ports().forEach(this::add);
        if (transmitsOutside()) {
            LOG.warn("{}", OUTSIDE.sentence());
        }
        running = true;
    }

    /** Until the node stops. A port that is open already stays as it is. */
    public synchronized RadioPortJson open(PortAddress address) {
        RadioPort port = ports.stream()
                .filter(it -> it.address.equals(address))
                .findFirst()
                .orElseGet(() -> add(usable(address)));
        return RadioView.toRadioPort(port, now().steadyMillis());
    }

    private PortAddress usable(PortAddress address) {
        if (links.isHidden()) {
            throw CallFailure.conflict(
                    ErrorCodes.NODE_IS_HIDDEN,
                    "A node that only uses its overlay opens no radio port; use mesh receive FILE instead.");
        }
        if (ports.size() >= RadioSettings.MAX_PORTS) {
            throw CallFailure.conflict(
                    ErrorCodes.TOO_MANY_PORTS,
                    "The node has reached its limit of " + Plurals.count(ports.size(), "radio port") + ".");
        }
        try {
            Device.open(address, serialSpeed).close();
            return address;
        } catch (IOException e) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_RADIO_PORT,
                    "The node cannot listen at " + address.text() + " (" + e.getMessage()
                            + "); name a multicast group, or an address of this machine.");
        }
    }

    private RadioPort add(PortAddress address) {
        if (ports.isEmpty()) {
            upkeep.scheduleWithFixedDelay(new PeriodicTask(this::keepUp), 1, UPKEEP_SECONDS, TimeUnit.SECONDS);
        }
        String name = address.prefix()
                + ports.stream()
                        .filter(it -> it.address.kind() == address.kind())
                        .count();
        Modem modem = settings.modem(address);
        Optional<Transmitter> transmitter = settings.transmit() && modem instanceof Modem.Sending sending
                ? Optional.of(new Transmitter(
                        sending,
                        settings.region().orElseThrow(),
                        own,
                        store.airtime(name),
                        random,
                        now().steadyMillis()))
                : Optional.empty();
        RadioPort port = new RadioPort(name, address, modem, transmitter, serialSpeed);
        ports.add(port);
        port.start(this);
        return port;
    }

    private void keepUp() {
        try {
            byte[] record = settings.transmit() ? cargo.ownRecord() : new byte[0];
            synchronized (this) {
                own.describe(record);
            }
        } catch (StatusRuntimeException | NoSuchElementException e) {
            LOG.debug("beacons go without the newest record", e);
        }
        synchronized (this) {
            receiver.expire(now().steadyMillis(), this::carryOut);
            compareClocks();
        }
        broadcasting().stream().filter(cargo::isDenied).forEach(this::endBroadcast);
    }

    private synchronized List<String> broadcasting() {
        return transmitters()
                .flatMap(it -> it.broadcasts().stream())
                .map(Transmitter.Broadcast::what)
                .toList();
    }

    private void compareClocks() {
        List<String> live = ports.stream()
                .filter(it -> it.address.kind() != PortAddress.Kind.UDP)
                .map(it -> it.name)
                .toList();
        clockAheadMillis = receiver.stations().clockAheadMillis(live, now().steadyMillis());
    }

    @Override
    public synchronized void heard(RadioPort port, byte[] frame) {
        receiver.hear(port.name, frame, now(), this::carryOut);
    }

    @Override
    public synchronized Optional<byte[]> toSend(RadioPort port) {
        return port.transmitter.flatMap(transmitter -> {
            airtimeWaitMillis = transmitters()
                    .mapToLong(it -> it.airtime(now().steadyMillis()).waitMillis())
                    .max()
                    .orElse(0);
            return transmitter.next(receiver.stations().on(port.name), now()).map(frame -> {
                store.saveAirtime(port.name, transmitter.savedAirtime());
                store.saveSequence(own.sequence());
                return transmitter.modem().wrap(frame);
            });
        });
    }

    private boolean transmitsOutside() {
        return links.gate().isClosed() && transmitters().findAny().isPresent();
    }

    private Stream<Transmitter> transmitters() {
        return ports.stream().flatMap(port -> port.transmitter.stream());
    }

    private void carryOut(RadioEffect effect) {
        switch (effect) {
            case RadioEffect.Keep(SignedSymbol symbol) -> store.keep(symbol);
            case RadioEffect.Forget(ObjectHead head) -> store.forget(head);
            case RadioEffect.Whole whole -> deliveries.later(whole, false);
            case RadioEffect.Refused(String reason) -> refusals.accept("air-" + reason);
            case RadioEffect.News(String name) -> {
                ports.stream()
                        .filter(it -> it.name.equals(name))
                        .forEach(it -> it.transmitter.ifPresent(Transmitter::news));
                compareClocks();
            }
            case RadioEffect.Dial(NodeId station, List<String> endpoints) -> {
                if (links.all().size() < ENOUGH_LINKS) {
                    links.dial(station, endpoints);
                }
            }
        }
    }

    private synchronized void lost(ObjectHead head) {
        receiver.lost(head);
    }

    /** Answers once what was whole is with its layer, and the rest on the disk. */
    public List<AirObjectJson> receive(List<AirFrame> frames) {
        List<RadioEffect.Whole> whole = new ArrayList<>();
        Set<String> refused = new HashSet<>();
        Set<ObjectHead> heads;
        Map<ObjectHead, Integer> open = new HashMap<>();
        synchronized (this) {
            receiver.expire(now().steadyMillis(), this::carryOut);
            heads = receiver.read(frames, now(), effect -> {
                switch (effect) {
                    case RadioEffect.Whole it -> whole.add(it);
                    case RadioEffect.Refused(String reason) -> refused.add(reason);
                    default -> carryOut(effect);
                }
            });
            receiver.open().stream().filter(it -> heads.contains(it.head())).forEach(it -> {
                sync(it.head());
                open.put(it.head(), it.symbols());
            });
        }
        deliveries.now(whole);
        if (whole.isEmpty() && open.isEmpty()) {
            throw CallFailure.badRequest(ErrorCodes.NO_USABLE_FRAMES, whyNone(refused, heads.isEmpty()));
        }
        return Stream.concat(
                        whole.stream().flatMap(it -> deliveries.outcome(it.head()).stream()),
                        open.entrySet().stream().map(it -> RadioView.receiving(it.getKey(), it.getValue())))
                .toList();
    }

    private static String whyNone(Set<String> refused, boolean onlyBeacons) {
        if (refused.contains("wrong-realm")) {
            return "The frames come from another realm; set mesh.realm to the sender's realm.";
        }
        if (refused.contains("bad-signature") || refused.contains("false-symbols")) {
            return "The frames are damaged or forged; ask for them again.";
        }
        return onlyBeacons
                ? "The frames contain only the sender's key; scan the other QR codes too."
                : "The sender's key is not among the frames; on a sheet it is the first code of each page.";
    }

    private void sync(ObjectHead head) {
        try {
            store.sync(head);
        } catch (IOException e) {
            throw CallFailure.ofDisk(
                    StoreTrouble.of(e), "The symbols cannot be kept in the data folder: " + e.getMessage());
        }
    }

    /** @param what a {@link CargoClient#name} */
    public Stream<byte[]> file(String what, int frameBytes, int extraPercent) {
        Carousel carousel = carousel(what, frameBytes);
        if ((long) carousel.head().symbols() * frameBytes * (104 + extraPercent) / 100 > FrameFile.MAX_BYTES) {
            throw CallFailure.badRequest(
                    ErrorCodes.TOO_LONG_FOR_FRAMES,
                    "The file would be too large for a node to read; ask for fewer extra symbols.");
        }
        synchronized (this) {
            Stream<byte[]> frames = own.file(carousel, extraPercent, wallMillis.getAsLong());
            store.saveSequence(own.sequence());
            return frames;
        }
    }

    private Carousel carousel(String what, int frameBytes) {
        Cargo load = cargo.load(what);
        try {
            return new Carousel(realm, load, frameBytes, random);
        } catch (IllegalArgumentException e) {
            throw CallFailure.badRequest(ErrorCodes.TOO_LONG_FOR_FRAMES, String.valueOf(e.getMessage()));
        }
    }

    /** Until the time is over or the node stops. */
    public BroadcastJson broadcast(String what, String portName, Duration time) {
        if (what.equals(CargoClient.INVITATION)) {
            throw CallFailure.badRequest(
                    ErrorCodes.NOT_FOR_THE_AIR,
                    "Nodes do not accept invitations by radio; write it to a file, or broadcast records.");
        }
        RadioPort port = ports.stream()
                .filter(it -> it.name.equalsIgnoreCase(portName))
                .findFirst()
                .orElseThrow(
                        () -> CallFailure.notFound(
                                ErrorCodes.NO_SUCH_PORT,
                                "The node has no radio port of that name; mesh radio lists them, and mesh up --radio adds one."));
        Transmitter transmitter = port.transmitter.orElseThrow(() -> CallFailure.conflict(
                ErrorCodes.ONLY_LISTENS,
                "Port " + port.name
                        + " only listens; to transmit through a modem, start the node with mesh up --region REGION"
                        + " --transmit."));
        Carousel carousel = carousel(what, transmitter.modem().frameBytes());
        synchronized (this) {
            long nowMillis = now().steadyMillis();
            Transmitter.Broadcast broadcast = new Transmitter.Broadcast(what, carousel, nowMillis + time.toMillis());
            if (!transmitter.broadcast(broadcast)) {
                throw CallFailure.conflict(
                        ErrorCodes.TOO_MANY_BROADCASTS,
                        "Port " + port.name + " is already sending " + Transmitter.MAX_BROADCASTS
                                + " broadcasts; end one with mesh broadcast --stop.");
            }
            return RadioView.toBroadcast(port.name, transmitter, broadcast, nowMillis);
        }
    }

    /** On all ports; false where none sent it. */
    public synchronized boolean endBroadcast(String what) {
        return !transmitters().filter(it -> it.stop(what)).toList().isEmpty();
    }

    public synchronized RadioJson view() {
        long nowMillis = now().steadyMillis();
        return new RadioJson(
                ports.stream()
                        .map(port -> RadioView.toRadioPort(port, nowMillis))
                        .toList(),
                receiver.stations().all().stream()
                        .filter(it -> !it.port().equals(Receiver.FILE))
                        .map(it -> RadioView.toStation(it, links.self(), nowMillis))
                        .toList(),
                Stream.concat(
                                receiver.open().stream().map(it -> RadioView.receiving(it.head(), it.symbols())),
                                deliveries.last().stream())
                        .toList(),
                ports.stream()
                        .flatMap(port -> port.transmitter.stream()
                                .flatMap(transmitter -> transmitter.broadcasts().stream()
                                        .map(it -> RadioView.toBroadcast(port.name, transmitter, it, nowMillis))))
                        .toList());
    }

    @Override
    public void refresh(Findings findings) {
        findings.when(transmitsOutside(), OUTSIDE);
        String troubles = ports.stream()
                .filter(port -> !port.trouble().isEmpty())
                .map(port -> "Radio port " + port.name + " (" + port.address.text() + ") does not work: "
                        + port.trouble() + ".")
                .collect(Collectors.joining(" "));
        findings.when(
                !troubles.isEmpty(),
                Finding.warning(
                        "GATEWAY-RADIO-PORT",
                        troubles,
                        "Check the device and its name; the node tries again every two seconds."));
        findings.when(
                airtimeWaitMillis > 0,
                Finding.info(
                        "GATEWAY-RADIO-AIRTIME",
                        "The hour's airtime is used up; the radio can transmit again in "
                                + Math.ceilDiv(airtimeWaitMillis, 60_000) + " min.",
                        "No action is needed. The radio keeps listening in the meantime."));
        long aheadMinutes = clockAheadMillis.orElse(0) / 60_000;
        long minutes = Math.abs(aheadMinutes);
        findings.when(
                aheadMinutes != 0,
                Finding.warning(
                        "GATEWAY-RADIO-CLOCK",
                        "Compared with the stations that it hears, this node's clock is "
                                + (minutes > 2_880
                                        ? minutes / 1_440 + " days "
                                        : Plurals.count(minutes, "minute") + " ")
                                + (aheadMinutes > 0 ? "behind." : "ahead."),
                        "Correct this machine's clock, because the node never sets it from radio signals. Until"
                                + " then, it can receive capsules but not node records."));
    }

    @Override
    public void stop() {
        running = false;
        upkeep.shutdownNow();
        ports.forEach(RadioPort::stop);
        deliveries.close();
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
