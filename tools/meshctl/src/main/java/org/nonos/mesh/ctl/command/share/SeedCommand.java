package org.nonos.mesh.ctl.command.share;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.FetchOptions;
import org.nonos.mesh.admin.follow.FollowApi;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.zone.MirrorApi;
import org.nonos.mesh.admin.zone.MirroredZoneJson;
import org.nonos.mesh.admin.zone.ReadApi;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.command.capsule.CapsuleFetch;
import org.nonos.mesh.ctl.command.capsule.FollowOptions;
import org.nonos.mesh.ctl.command.capsule.RequireOption;
import org.nonos.mesh.ctl.file.TextInput;
import org.nonos.mesh.ctl.get.ReadTarget;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.option.TypedSize;
import org.nonos.mesh.ctl.view.FollowText;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.ctl.view.Sizes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Serves somebody else's zone or capsule, on purpose and in public. */
@Command(
        name = "seed",
        mixinStandardHelpOptions = true,
        description = "Keeps a copy of a zone or capsule, and serves it publicly from this node.")
public final class SeedCommand implements Callable<Integer> {

    private static final int MANIFEST_WAIT_SECONDS = 15;
    private static final String NOTICE = "seeding is public: other nodes can see that this node has a copy";
    private static final String NOT_OFFERED =
            "this node offers the copy to nobody while it is metered, near its traffic limit, or without the capability store";

    @Mixin
    NodeOptions node = new NodeOptions();

    @Mixin
    RequireOption required = new RequireOption();

    @Mixin
    FollowOptions follow = new FollowOptions();

    @Parameters(arity = "1..*", paramLabel = "TARGET", description = "A name, a link or a capsule id.")
    List<String> words = List.of();

    @Option(
            names = "--quota",
            paramLabel = "SIZE",
            converter = TypedSize.class,
            description = "The maximum space for a zone and its later versions (default: three times its size, and"
                    + " at least 1GiB).")
    @Nullable
    Long quota;

    @Option(names = "--stop", description = "Stop serving it, and delete this node's copy.")
    boolean stop;

    @Override
    public Integer call() throws InterruptedException {
        String text = TextInput.pasted(words);
        if (stop && follow.direct().isGiven()) {
            throw new CtlFailure(ExitCode.USAGE, "--direct applies only when you begin to seed");
        }
        try (NodeClient client = node.connect()) {
            Optional<FollowJson> ended = stop ? FollowOptions.find(client, text) : Optional.empty();
            if (follow.isGiven() || ended.isPresent()) {
                return changeFollow(client, text, ended);
            }
            Optional<String> capsuleId =
                    text.startsWith("zone:") ? Optional.empty() : capsuleId(client, ReadTarget.parse(text));
            if (quota != null && (stop || capsuleId.isPresent())) {
                throw new CtlFailure(ExitCode.USAGE, "--quota applies only when you begin to seed a zone");
            }
            if (stop && required.isGiven()) {
                throw new CtlFailure(ExitCode.USAGE, "--require applies only when you begin to seed");
            }
            if (capsuleId.isEmpty() && follow.direct().isGiven()) {
                throw new CtlFailure(
                        ExitCode.USAGE, "--direct applies to a capsule or a label, and this is a zone; leave it out");
            }
            if (capsuleId.isEmpty()) {
                required.refuseZone();
            }
            if (stop) {
                capsuleId.ifPresent(id -> unpin(client, id));
                return node.change(
                        "no longer seeded; this node's copy is deleted",
                        capsuleId.map(CapsuleApi::remove).orElseGet(() -> MirrorApi.stopSeeding(text)));
            }
            if (capsuleId.isPresent()) {
                seedCapsule(client, capsuleId.get());
            } else {
                System.err.println(NOTICE);
                seedZone(client, text);
            }
        }
        return ExitCode.OK;
    }

    private int changeFollow(NodeClient client, String text, Optional<FollowJson> ended) {
        if (quota != null || (stop && required.isGiven())) {
            throw new CtlFailure(
                    ExitCode.USAGE, "--quota cannot be used with --follow, and --require cannot be used with --stop");
        }
        if (stop) {
            FollowJson seed = ended.filter(it -> it.action().equals("seed"))
                    .orElseThrow(() -> new CtlFailure(
                            ExitCode.NOT_FOUND,
                            "this node does not follow that label as a seed; mesh capsule ps lists its follows"));
            return node.change(
                    "no longer followed; copies that were fetched only for this follow are deleted",
                    FollowApi.stop(seed.name()));
        }
        boolean offers = printCapsuleNotice(client, Optional.empty());
        node.show(
                System.out,
                follow.seed(client, text, required),
                it -> System.out.println((offers ? "seeding " : "storing ")
                        + (it.running() == null ? "the first release when it comes" : FollowText.version(it.running()))
                        + ", and later versions"));
        return ExitCode.OK;
    }

    private static Optional<String> capsuleId(NodeClient client, ReadTarget target) {
        if (target.capsuleId().isPresent() || !target.hasLabels()) {
            return target.capsuleId();
        }
        ReadJson read = client.send(ReadApi.open(target.text(), false, false));
        return read.knownKind() == ReadJson.Kind.CAPSULE ? Optional.ofNullable(read.target()) : Optional.empty();
    }

    private static void unpin(NodeClient client, String id) {
        if (client.send(CapsuleApi.show(id))
                .publisher()
                .equals(client.send(NodeApi.status()).onionAddress())) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    "this node published the capsule, and may have the only copy; to delete it anyway, run"
                            + " mesh capsule unpin and then mesh capsule remove");
        }
        List<String> owners = client.send(CapsuleApi.show(id)).owners();
        if (!owners.contains("operator") && owners.stream().anyMatch(it -> it.startsWith("follow:"))) {
            throw new CtlFailure(
                    ExitCode.NOT_FOUND,
                    "this node does not seed that capsule, but keeps it for a follow; mesh capsule ps lists the follows, and mesh capsule stop ends one");
        }
        client.send(CapsuleApi.unpin(id));
    }

    /** Says who will see a seeded capsule, and returns whether this node offers it. A node always offers its own capsules. */
    private static boolean printCapsuleNotice(NodeClient client, Optional<String> id) {
        boolean offers = !client.send(CapsuleApi.storage()).seedingOff()
                || id.filter(it -> isOffered(client, it)).isPresent();
        System.err.println(offers ? NOTICE : NOT_OFFERED);
        return offers;
    }

    private static boolean isOffered(NodeClient client, String id) {
        try {
            return client.send(CapsuleApi.show(id)).offered();
        } catch (CtlFailure unknown) {
            return false;
        }
    }

    private void seedCapsule(NodeClient client, String id) {
        boolean offers = printCapsuleNotice(client, Optional.of(id));
        follow.direct().printNotice();
        new CapsuleFetch(client, id, System.err, required)
                .run(
                        FetchOptions.DEFAULT.withDirect(follow.direct().isGiven()),
                        MANIFEST_WAIT_SECONDS,
                        ProgressBar.logging(node.showsBars(), "fetching"));
        client.send(CapsuleApi.pin(id));
        node.show(
                System.out,
                client.exchange(CapsuleApi.show(id)),
                it -> System.out.println(
                        (offers ? "seeding " : "stored ") + Sizes.bytes(it.length()) + "; the capsule is pinned"));
    }

    private void seedZone(NodeClient client, String text) throws InterruptedException {
        Answer<MirroredZoneJson> answer = client.exchange(MirrorApi.seed(text, quota));
        Polling polling = new Polling();
        try (ProgressBar bar = ProgressBar.logging(node.showsBars(), "fetching")) {
            for (MirroredZoneJson zone = answer.value();
                    zone.knownState() != MirroredZoneJson.State.COMPLETE;
                    zone = answer.value()) {
                if (zone.failure() != null) {
                    throw new CtlFailure(
                            ExitCode.TRY_LATER,
                            "the copy is incomplete, and the node keeps trying until you run mesh seed --stop: "
                                    + PeerText.plain(zone.failure()));
                }
                bar.expect(zone.bytes());
                bar.accept(Math.max(0, zone.bytes() - zone.missingBytes()));
                polling.pause();
                answer = client.exchange(MirrorApi.zone(zone.zoneId()));
            }
        }
        node.show(
                System.out,
                answer,
                it -> System.out.println(
                        "seeding version " + it.version() + ", " + Sizes.bytes(it.bytes()) + ", and later versions"));
    }
}
