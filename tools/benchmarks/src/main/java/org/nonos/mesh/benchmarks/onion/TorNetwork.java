package org.nonos.mesh.benchmarks.onion;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.nonos.mesh.benchmarks.Jars;
import org.nonos.mesh.benchmarks.ProcessFigures;

/**
 * A private Tor network on loopback addresses: three directory authorities and eight relays that are exits too, and a
 * client with one SOCKS port, each a {@code tor} process. Nothing in it knows an address outside 127.0.0.0/8.
 */
final class TorNetwork implements OnionNetwork {

    private static final int MAX_ATTEMPTS = 5;
    private static final int AUTHORITIES = 3;
    private static final int RELAYS = 8;
    private static final int CONTROL_PORT = 19_051;
    private static final int SOCKS_PORT = 19_050;
    private static final long START_SECONDS = 240;
    private static final int HOPS = 3;

    private final String variant;
    private final List<String> options;
    private final int sinkPort;
    private final Path home;
    private final Map<String, Process> processes = new LinkedHashMap<>();
    private final List<String> fingerprints = new ArrayList<>();
    private TorControl client;
    private int built;

    /**
     * Starts it and returns once every node knows every relay: about a minute.
     *
     * @param variant for the tables
     * @param options lines for every torrc
     */
    static TorNetwork start(String variant, List<String> options, int sinkPort)
            throws IOException, InterruptedException {
        TorNetwork network = new TorNetwork(variant, options, sinkPort);
        try {
            network.start();
            return network;
        } catch (IOException | InterruptedException | RuntimeException e) {
            network.close();
            throw e;
        }
    }

    @SuppressWarnings("NullAway.Init") // start() follows at once
    private TorNetwork(String variant, List<String> options, int sinkPort) throws IOException {
        this.variant = variant;
        this.options = options;
        this.sinkPort = sinkPort;
        this.home = Files.createTempDirectory(
                "mesh-benchmark-tor-",
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    /** The version, where Tor is installed. */
    static Optional<String> version() {
        try {
            Process process = new ProcessBuilder("tor", "--version").start();
            String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            return text.lines().findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private void start() throws IOException, InterruptedException {
        for (int number = 1; number <= AUTHORITIES + RELAYS; number++) {
            String role = number <= AUTHORITIES ? "authority" : "relay";
            if (launch(role, number, List.of(address(number))).waitFor() != 0) {
                throw new IOException("cannot make " + name(number) + ": " + Files.readString(log(number)));
            }
        }
        for (int number = 0; number <= AUTHORITIES + RELAYS; number++) {
            processes.put(name(number), launch("run", number, torrc(number)));
        }
        await();
    }

    private static String name(int number) {
        return number == 0 ? "client" : number <= AUTHORITIES ? "authority" + number : "relay" + number;
    }

    private static String address(int number) {
        return "127.0.0." + (40 + number);
    }

    private List<String> torrc(int number) {
        String address = address(number);
        List<String> lines = new ArrayList<>(List.of(
                "PathsNeededToBuildCircuits 0.67",
                "LearnCircuitBuildTimeout 0",
                "CookieAuthentication 1",
                "ControlPort " + address + ":" + CONTROL_PORT));
        lines.addAll(options);
        if (number == 0) {
            lines.addAll(List.of(
                    "ClientOnly 1",
                    "ConfluxEnabled 0",
                    "ClientRejectInternalAddresses 0",
                    "ClientDNSRejectInternalAddresses 0",
                    "MaxCircuitDirtiness 7200",
                    "SocksPort " + address + ":" + SOCKS_PORT));
        } else {
            lines.addAll(List.of("ExitRelay 1", "ExitPolicyRejectPrivate 0", "ExitPolicy accept *:*"));
        }
        if (number >= 1 && number <= AUTHORITIES) {
            lines.addAll(List.of("TestingDirAuthVoteExit *", "ConsensusParams cc_alg=2"));
        }
        return lines;
    }

    private Process launch(String action, int number, List<String> arguments) throws IOException {
        List<String> command =
                new ArrayList<>(List.of(Jars.privateTor().toString(), home.toString(), action, name(number)));
        command.addAll(arguments);
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log(number).toFile())
                .start();
    }

    private Path log(int number) {
        return home.resolve(name(number) + ".log");
    }

    private void await() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
        while (!isReady()) {
            if (System.nanoTime() > deadline) {
                throw new IOException("the private Tor network did not come up; its logs are under " + home);
            }
            TimeUnit.MILLISECONDS.sleep(500);
        }
        for (int number = AUTHORITIES + 1; number <= AUTHORITIES + RELAYS; number++) {
            fingerprints.add(Files.readString(folder(number).resolve("fingerprint"))
                    .split(" ")[1]
                    .strip());
        }
        client.ask("SETEVENTS CIRC");
        // Tor builds circuits ahead for a while after its first consensus; that is not to be measured.
        TimeUnit.SECONDS.sleep(10);
    }

    private boolean isReady() throws IOException {
        for (Map.Entry<String, Process> process : processes.entrySet()) {
            if (!process.getValue().isAlive()) {
                throw new IOException(process.getKey() + " ended; its log is under " + home);
            }
        }
        for (int number = 0; number <= AUTHORITIES + RELAYS; number++) {
            if (number >= 1 && number <= AUTHORITIES) {
                continue;
            }
            try {
                TorControl control = new TorControl(
                        new InetSocketAddress(address(number), CONTROL_PORT),
                        folder(number).resolve("control_auth_cookie"));
                boolean ready = knowsAll(control);
                if (ready && number == 0) {
                    client = control;
                } else {
                    control.close();
                }
                if (!ready) {
                    return false;
                }
            } catch (IOException e) {
                return false;
            }
        }
        return true;
    }

    private static boolean knowsAll(TorControl control) throws IOException {
        if (!control.ask("GETINFO status/enough-dir-info").getFirst().endsWith("=1")) {
            return false;
        }
        long relays = control.ask("GETINFO ns/all").stream()
                .filter(line -> line.startsWith("r relay"))
                .count();
        return relays == RELAYS;
    }

    @Override
    public String name() {
        return variant;
    }

    @Override
    public SinkStream open(String user) throws IOException {
        return SinkStream.open(new InetSocketAddress(address(0), SOCKS_PORT), "127.0.0.1", sinkPort, user);
    }

    /** Of the next circuit that can be built; now and then a relay of Tor's refuses one, which is told and not counted. */
    @Override
    public double buildMillis() throws IOException {
        for (int attempt = 1; ; attempt++) {
            OptionalDouble millis = tryBuild();
            if (millis.isPresent()) {
                return millis.getAsDouble();
            }
            if (attempt == MAX_ATTEMPTS) {
                throw new IOException(MAX_ATTEMPTS + " circuits of Tor's in a row could not be built");
            }
        }
    }

    private OptionalDouble tryBuild() throws IOException {
        List<String> path = new ArrayList<>();
        for (int hop = 0; hop < HOPS; hop++) {
            path.add("$" + fingerprints.get((HOPS * built + hop) % RELAYS));
        }
        built++;
        long begun = System.nanoTime();
        String id;
        try {
            id = client.ask("EXTENDCIRCUIT 0 " + String.join(",", path))
                    .getFirst()
                    .split(" ")[1];
        } catch (TorControl.Refused e) {
            System.err.println("not counted: " + e.getMessage());
            return OptionalDouble.empty();
        }
        String event = client.awaitEvent(line ->
                line.startsWith("650 CIRC " + id + " ") && (line.contains(" BUILT ") || line.contains(" FAILED ")));
        double millis = (System.nanoTime() - begun) / 1e6;
        if (event.contains(" FAILED ")) {
            System.err.println("not counted: " + event);
            return OptionalDouble.empty();
        }
        client.ask("CLOSECIRCUIT " + id);
        return OptionalDouble.of(millis);
    }

    @Override
    public double relayCpuSeconds() {
        double seconds = 0;
        for (Map.Entry<String, Process> process : processes.entrySet()) {
            seconds += process.getKey().equals(name(0)) ? 0 : cpu(process.getValue());
        }
        return seconds;
    }

    @Override
    public double clientCpuSeconds() {
        return cpu(Objects.requireNonNull(processes.get(name(0))));
    }

    private static double cpu(Process process) {
        return ProcessFigures.cpuSeconds(process.pid());
    }

    private Path folder(int number) {
        return home.resolve(name(number));
    }

    @Override
    public void close() {
        processes.values().forEach(Process::destroy);
        for (Process process : processes.values()) {
            try {
                if (!process.waitFor(10, TimeUnit.SECONDS)) {
                    process.destroyForcibly();
                }
            } catch (InterruptedException e) {
                process.destroyForcibly();
                Thread.currentThread().interrupt();
            }
        }
        try (Stream<Path> all = Files.walk(home)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
