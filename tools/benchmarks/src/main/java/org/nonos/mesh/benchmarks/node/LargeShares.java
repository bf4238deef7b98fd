package org.nonos.mesh.benchmarks.node;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.nonos.mesh.admin.zone.ReadApi;
import org.nonos.mesh.benchmarks.ProcessFigures;
import org.nonos.mesh.benchmarks.Report;
import org.nonos.mesh.ctl.demo.DemoMesh;
import org.nonos.mesh.ctl.demo.DemoNode;

/** A folder of 100,000 files and a file of 5 GiB, from an owner through a mirror to a reader. Needs 25 GB of disk. */
public final class LargeShares {
    private static final int FILES = 100_000;
    private static final int MAX_SMALL_BYTES = 4_000;
    private static final long LARGE_BYTES = 5L << 30;

    private final DemoMesh mesh;
    private final DemoNode owner;
    private final DemoNode reader;
    private final Report report = new Report(
            "Large shares through a mirror, three nodes",
            "what",
            "`share`",
            "`get`, killed once",
            "fetched for one byte",
            "largest node, resident");

    private LargeShares(DemoMesh mesh) {
        this.mesh = mesh;
        this.owner = mesh.node(1);
        this.reader = mesh.node(2);
    }

    public static Report run() throws IOException, InterruptedException {
        Path home = Files.createTempDirectory("mesh-benchmark-");
        try (DemoMesh mesh = new DemoMesh(home, 3, true)) {
            Waiting.linked(mesh);
            MeshCommand.run(
                    mesh.node(1), "mirror", "use", MeshCommand.run(mesh.node(3), "mirror", "invite", "--quota", "10G"));
            LargeShares shares = new LargeShares(mesh);
            Path folder = home.resolve("folder");
            for (int i = 0; i < FILES; i++) {
                Path parent = Files.createDirectories(folder.resolve("album-" + i / 1_000));
                Transfer.writeRandom(parent.resolve("photo-" + i), i % MAX_SMALL_BYTES, i);
            }
            shares.measure("100,000 files, 200 MB", folder, "album-54/photo-54321");
            Path file = home.resolve("file");
            Transfer.writeRandom(file, LARGE_BYTES, 0);
            shares.measure("one file of 5 GiB", file, "");
            return shares.report;
        }
    }

    /** @param probe the file whose last byte is read first, relative to {@code sent} */
    private void measure(String what, Path sent, String probe) throws IOException, InterruptedException {
        long start = System.nanoTime();
        String link = MeshCommand.run(owner, "share", sent.toString(), "--copies", "1");
        double shareSeconds = Transfer.seconds(start);
        long fetchedBytes = readLastByte(link.replaceFirst("(?=\\?)|$", "/" + probe), sent.resolve(probe));

        Path received = Path.of(sent + "-received");
        String[] get = {"get", link, "-o", received.toString()};
        start = System.nanoTime();
        Process first = MeshCommand.start(reader, get);
        if (first.waitFor((long) (shareSeconds * 1_000 / 4), TimeUnit.MILLISECONDS)) {
            throw new IllegalStateException("mesh get ended before it could be killed");
        }
        first.destroyForcibly().waitFor();
        MeshCommand.run(reader, get);
        double getSeconds = Transfer.seconds(start);

        long residentBytes = mesh.nodes().stream()
                .mapToLong(node -> ProcessFigures.peakResidentBytes(node.pid()))
                .max()
                .orElseThrow();
        requireSame(sent, received);
        report.row(
                what,
                String.format(Locale.ROOT, "%.0f s", shareSeconds),
                String.format(Locale.ROOT, "%.0f s", getSeconds),
                fetchedBytes / 1_000 + " kB",
                residentBytes / 1_000_000 + " MB");
    }

    /** Returns how many bytes the reader's node fetched for it, the index included. */
    private long readLastByte(String target, Path original) throws IOException {
        String read = reader.client().send(ReadApi.open(target, false, false)).readId();
        try (InputStream expected = Files.newInputStream(original);
                InputStream got = reader.client().send(ReadApi.content(read).header("Range", "bytes=-1")).stream()) {
            expected.skipNBytes(Files.size(original) - 1);
            if (got.read() != expected.read() || got.read() >= 0) {
                throw new IllegalStateException("the last byte of " + original + " differs");
            }
        }
        return reader.client().send(ReadApi.show(read)).fetchedBytes();
    }

    private static void requireSame(Path sent, Path received) throws IOException {
        try (Stream<Path> paths = Files.walk(sent)) {
            List<Path> files = paths.filter(Files::isRegularFile).toList();
            for (Path file : files) {
                if (Files.mismatch(file, received.resolve(sent.relativize(file))) >= 0) {
                    throw new IllegalStateException("the received copy of " + file + " differs");
                }
            }
        }
    }
}
