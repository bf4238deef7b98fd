package org.nonos.mesh.ctl.command.radio;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.radio.AirObjectJson;
import org.nonos.mesh.admin.radio.AirObjectJson.State;
import org.nonos.mesh.admin.radio.RadioApi;
import org.nonos.mesh.admin.rollout.ReleaseFileJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.file.QrSheet;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.ctl.view.RealmText;
import org.nonos.mesh.ctl.view.Terminal;
import org.nonos.mesh.protocol.air.AirFrame;
import org.nonos.mesh.protocol.air.AirSymbol;
import org.nonos.mesh.protocol.air.FrameFile;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.wire.Decoded;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** Takes in what came without a network. */
@Command(
        name = "receive",
        mixinStandardHelpOptions = true,
        description = {
            "Reads what mesh broadcast --to wrote, or listens to a satellite receiver until an object is complete.",
            "After a label's release file, the follows of this node and of its neighbours install the release.",
            "The node keeps incomplete frames, so you can supply the missing frames later."
        })
public final class ReceiveCommand implements Callable<Integer> {

    private static final long LOOK_MILLIS = 500;

    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(
            arity = "1..*",
            paramLabel = "FROM",
            description =
                    "Release files, files of frames, PNG or JPEG pictures of QR codes, or files with the text of those"
                            + " codes. Use - for standard input, or an address such as udp:239.0.0.2:4433 for a receiver.")
    List<String> sources = List.of();

    @Option(
            names = "--listed",
            negatable = true,
            description = "Offer the content of a release file to other nodes, which then know that this node has it"
                    + " (default: yes, unless that would give a hidden follow of this node away).")
    @Nullable
    Boolean listed;

    private final List<Answer<ReleaseFileJson>> releases = new ArrayList<>();

    @Override
    public Integer call() throws InterruptedException {
        try (NodeClient client = node.connect()) {
            Map<String, Answer<AirObjectJson>> objects = new LinkedHashMap<>();
            for (String source : sources) {
                for (Answer<AirObjectJson> object :
                        isReceiver(source) ? List.of(listen(client, source)) : read(client, source, objects.values())) {
                    objects.merge(object.value().id(), object, (before, now) -> is(before, State.TAKEN) ? before : now);
                }
            }
            if (sources.stream().filter(it -> !isReceiver(it)).count() > releases.size()) {
                RealmText.warnOutside(client, "a file proves no realm key, so its content may come from anybody");
            }
            ObjectNode answer = client.json();
            answer.putArray("objects")
                    .addAll(objects.values().stream().map(Answer::json).toList());
            answer.putArray("releases")
                    .addAll(releases.stream().map(Answer::json).toList());
            node.show(System.out, answer, () -> {
                releases.forEach(release -> ReleaseFiles.print(release.value()));
                objects.values().forEach(object -> System.out.println(RadioCommand.outcome(object.value())));
            });
            if (objects.values().stream().anyMatch(object -> is(object, State.RECEIVING))) {
                throw new CtlFailure(
                        ExitCode.FAILED,
                        "some symbols are missing, so the data is incomplete; the node keeps what it has"
                                + " received, so run mesh receive again with more frames");
            }
            return objects.values().stream().allMatch(object -> is(object, State.TAKEN))
                    ? ExitCode.OK
                    : ExitCode.FAILED;
        }
    }

    private static boolean isReceiver(String source) {
        return source.toLowerCase(Locale.ROOT).startsWith("udp:");
    }

    private static boolean is(Answer<AirObjectJson> object, State state) {
        return object.value().knownState() == state;
    }

    private List<Answer<AirObjectJson>> read(
            NodeClient client, String source, Collection<Answer<AirObjectJson>> before) {
        byte[] bytes;
        boolean isPipe = source.equals("-");
        try (BufferedInputStream in =
                new BufferedInputStream(isPipe ? System.in : Files.newInputStream(Path.of(source)))) {
            if (ReleaseFiles.begins(in)) {
                long length = isPipe || !Files.isRegularFile(Path.of(source)) ? -1 : Files.size(Path.of(source));
                releases.add(ReleaseFiles.receive(client, in, length, listed));
                return List.of();
            }
            bytes = in.readNBytes(FrameFile.MAX_BYTES + 1);
        } catch (IOException e) {
            throw FileTrouble.reading(Path.of(source), e);
        }
        byte[] file = QrSheet.scan(source, bytes)
                .map(text -> text.getBytes(StandardCharsets.UTF_8))
                .orElse(bytes);
        List<AirFrame> frames = switch (FrameFile.read(file)) {
            case Decoded.Ok<List<AirFrame>>(List<AirFrame> read) -> read;
            case Decoded.Refused<List<AirFrame>>(String _, String detail) ->
                throw new CtlFailure(ExitCode.FAILED, source + " " + detail);
        };
        System.err.println(source + ": " + Plurals.count(frames.size(), "frame"));
        Set<String> taken = before.stream()
                .filter(it -> is(it, State.TAKEN))
                .map(it -> it.value().id())
                .collect(Collectors.toSet());
        // The last pages of a sheet are spare, and would begin the same object again.
        if (!taken.isEmpty()
                && frames.stream()
                        .allMatch(it -> !(it instanceof AirSymbol symbol)
                                || taken.contains(symbol.head().name()))) {
            return List.of();
        }
        return objectsOf(client.exchange(RadioApi.receive(file))).toList();
    }

    /** Each with its own JSON, since --json prints a selection of them. */
    private static Stream<Answer<AirObjectJson>> objectsOf(Answer<?> answer) {
        return answer.json().required("objects").valueStream().map(json -> Answer.read(json, AirObjectJson.class));
    }

    private static Answer<AirObjectJson> listen(NodeClient client, String address) throws InterruptedException {
        Set<AirObjectJson> old = Set.copyOf(client.send(RadioApi.show()).objects());
        String name = client.send(RadioApi.listen(address)).name();
        System.err.println("the node listens on " + name + " until it stops; Ctrl-C ends only this view");
        long shown = 0;
        ProgressBar bar = new ProgressBar(System.err, Terminal.isInteractive(), "symbols");
        while (true) {
            Thread.sleep(LOOK_MILLIS);
            List<Answer<AirObjectJson>> moved = objectsOf(client.exchange(RadioApi.show()))
                    .filter(it -> !old.contains(it.value()))
                    .toList();
            Optional<Answer<AirObjectJson>> whole =
                    moved.stream().filter(it -> !is(it, State.RECEIVING)).findFirst();
            if (whole.isPresent()) {
                bar.clear();
                return whole.get();
            }
            for (Answer<AirObjectJson> object : moved.subList(0, Math.min(1, moved.size()))) {
                long symbols = object.value().symbols();
                long needed = Math.max(1, object.value().symbolsNeeded());
                bar.update(symbols, needed, RadioCommand.outcome(object.value()));
                if (!Terminal.isInteractive() && shown != 10 * symbols / needed) {
                    shown = 10 * symbols / needed;
                    System.err.println(RadioCommand.outcome(object.value()));
                }
            }
        }
    }
}
