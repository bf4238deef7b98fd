package org.nonos.mesh.tests.acceptance;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.nonos.mesh.ctl.client.NodeClient;

/** What a running node says of itself in its metrics. */
public final class Figures {

    private final NodeClient node;
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    public Figures(NodeClient node) {
        this.node = node;
    }

    /** All refusals of a layer, whatever the reason. */
    double refused(String layer) throws IOException {
        return value("mesh_" + layer + "_refused_total");
    }

    /** Receipts of a proof system that were verified and found valid. */
    double verified(String system) throws IOException {
        return scrape().lines()
                .filter(line -> line.startsWith("mesh_gossip_verification_seconds_count{")
                        && line.contains("system=\"" + system + "\"")
                        && line.contains("verdict=\"valid\""))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    /** Sum over all labels; 0 when there is no such metric. */
    double value(String name) throws IOException {
        return value(name, "");
    }

    /** The same over those that have this label. */
    double value(String name, String label) throws IOException {
        return scrape().lines()
                .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
                .filter(line -> line.contains(label))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    /** Bytes on the heap that a full collection leaves. */
    long liveHeapBytes(long pid) throws IOException {
        run(pid, "GC.run");
        return (long) scrape().lines()
                .filter(line -> line.startsWith("jvm_memory_used_bytes{") && line.contains("area=\"heap\""))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    private void run(long pid, String command) throws IOException {
        Process jcmd = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                        String.valueOf(pid),
                        command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        jcmd.onExit().join();
    }

    public String scrape() throws IOException {
        try {
            return HTTP.send(
                            HttpRequest.newBuilder(URI.create(node.url() + "actuator/prometheus"))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }
}
