package org.nonos.mesh.ctl.demo;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Gatherers;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.FetchOptions;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.protocol.text.Plurals;

/** Shows a crowd: all other nodes fetch a capsule of a slow publisher at once, and pass its parts on to each other. */
final class CrowdStep {

    private static final int CAPSULE_BYTES = 2_000_000;

    /** The next step cuts the publisher's links, which would hold up the cheques for paid circuits. */
    private static final FetchOptions FREE = new FetchOptions(0, "frugal", false, 0, null);

    private final DemoNode publisher;
    private final List<DemoNode> fetchers;
    private final byte[] content = new byte[CAPSULE_BYTES];
    private final String capsuleId;

    private record Fetch(DemoNode node, String transferId) {

        TransferJson transfer() {
            return node.client().send(CapsuleApi.transfer(transferId));
        }
    }

    /** Publishes the capsule, so that its announcement can spread during the step before this one. */
    CrowdStep(DemoMesh mesh, DemoNode publisher) {
        this.publisher = publisher;
        this.fetchers = mesh.nodes().stream().filter(node -> node != publisher).toList();
        new SplittableRandom(2).nextBytes(content);
        this.capsuleId = publisher
                .client()
                .send(CapsuleApi.publish(content, "for-a-crowd", "1").repeatable())
                .capsule()
                .capsuleId();
    }

    void run(PrintStream out, Waiting waiting) throws IOException {
        out.println("\n[state] Node " + publisher.number() + " now sends at most "
                + Sizes.bytes(NarrowLink.BYTES_PER_SECOND) + "/s, and all others fetch "
                + Sizes.bytes(CAPSULE_BYTES) + " from it at once.");
        waiting.until("manifest", fetchers.size(), "nodes", () -> (int) fetchers.stream()
                .filter(node -> NarrowLink.knows(node, List.of(capsuleId)))
                .count());
        long sentBefore = NarrowLink.sentBytes(publisher);
        List<Fetch> fetches = fetchers.stream()
                .gather(Gatherers.mapConcurrent(fetchers.size(), this::start))
                .toList();
        waiting.until("fetched ", fetches.size(), "nodes", () -> (int) fetches.stream()
                .filter(fetch -> fetch.transfer().knownState() != TransferJson.State.RUNNING)
                .count());
        double copies = (double) (NarrowLink.sentBytes(publisher) - sentBefore) / CAPSULE_BYTES;
        for (Fetch fetch : fetches) {
            out.println("  " + verifyAndDescribe(fetch));
        }
        out.printf(
                Locale.ROOT,
                "  Node %d sent %.1f copies for %d fetches.%n",
                publisher.number(),
                copies,
                fetches.size());
    }

    private Fetch start(DemoNode node) {
        TransferJson started = node.client().send(CapsuleApi.fetch(capsuleId, FREE));
        return new Fetch(node, started.transferId());
    }

    private String verifyAndDescribe(Fetch fetch) throws IOException {
        String name = "node " + fetch.node().number();
        TransferJson transfer = fetch.transfer();
        Demo.require(
                transfer.knownState() == TransferJson.State.DONE,
                "the fetch of " + name + " failed: " + transfer.failure());
        try (InputStream fetched = fetch.node().client().content(capsuleId)) {
            Demo.require(Arrays.equals(content, fetched.readAllBytes()), name + " fetched the wrong bytes");
        }
        int sources = transfer.holders().size();
        return "Node " + fetch.node().number() + " got the published bytes from " + Plurals.count(sources, "source")
                + ", and served " + Sizes.bytes(transfer.servedBytes()) + " while it fetched.";
    }
}
