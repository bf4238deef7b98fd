package org.nonos.mesh.ctl.command.radio;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.JsonEnums;
import org.nonos.mesh.admin.radio.BroadcastJson;
import org.nonos.mesh.admin.radio.RadioApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.client.RefusalCode;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.file.QrSheet;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.RealmText;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.protocol.air.AirFrame;
import org.nonos.mesh.protocol.air.FrameFile;
import org.nonos.mesh.protocol.text.Durations;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.rollout.file.FileHeader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sends something where no network is. */
@Command(
        name = "broadcast",
        mixinStandardHelpOptions = true,
        description =
                "Writes a label's release to a file, for a site without a network. It also sends a capsule, node records or an invitation by radio, or writes it for a satellite, a memory card or paper.")
public final class BroadcastCommand implements Callable<Integer> {

    private static final Pattern SPAN =
            Pattern.compile("(\\d{1,7}(?:[.,]\\d{1,2})?) ?(s|sec|seconds?|m|min|minutes?|h|hours?|d|days?)");

    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(
            paramLabel = "WHAT",
            description =
                    "What to send: a label such as stable.shop, a capsule's id, the word \"records\" for node records, or the word \"invitation\".")
    String what = "";

    @Option(
            names = "--on",
            paramLabel = "PORT",
            description = "Send on this radio port. Run mesh radio to list the ports.")
    @Nullable
    String port;

    @Option(
            names = "--for",
            paramLabel = "TIME",
            description = "With --on, how long to keep sending, such as 90s, 30m, 6h or 2d (default: 1h).")
    @Nullable
    String time;

    @Option(
            names = "--to",
            paramLabel = "FILE",
            description =
                    "Write to this file. A label, or a capsule above 8 MiB, becomes a release file, and anything else becomes frames."
                            + " If the name ends in .html, the frames are written as printable QR codes.")
    @Nullable
    Path file;

    @Option(
            names = "--frame-bytes",
            paramLabel = "N",
            description =
                    "With --to, the size of each frame, from 200 to 1464 bytes (default: 1464, or 600 for QR codes).")
    @Nullable
    Integer frameBytes;

    @Option(
            names = "--extra",
            paramLabel = "PERCENT",
            description =
                    "With --to, the percentage of redundant data to add to make up for lost frames (default: 20).")
    @Nullable
    Integer extraPercent;

    @Option(names = "--stop", description = "Stop the broadcast on all ports.")
    boolean stop;

    @Override
    public Integer call() throws IOException {
        if ((port == null ? 0 : 1) + (file == null ? 0 : 1) + (stop ? 1 : 0) != 1) {
            throw new CtlFailure(ExitCode.USAGE, "give one of --on PORT, --to FILE and --stop");
        }
        if ((time != null && port == null) || (file == null && (frameBytes != null || extraPercent != null))) {
            throw new CtlFailure(
                    ExitCode.USAGE, "--for can only be used with --on, and --frame-bytes and --extra only with --to");
        }
        String name = TypedText.word(what);
        boolean isLabel = name.contains(".");
        if (isLabel && (file == null || wantsFrames(file))) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "a label goes only into a release file, so give --to FILE without --frame-bytes, --extra or a name that ends in .html");
        }
        if (stop) {
            return node.change("ended", RadioApi.endBroadcast(name));
        }
        long seconds = seconds(time == null ? "1h" : time);
        try (NodeClient client = node.connect()) {
            if (file != null && (isLabel || !writeFrames(client, name, file))) {
                writeRelease(client, name, file);
                return ExitCode.OK;
            }
            if (port != null) {
                node.show(
                        System.out, client.exchange(RadioApi.broadcast(name, port, seconds)), BroadcastCommand::print);
            }
            RealmText.warnOutside(
                    client,
                    (file != null ? "anybody who gets this file" : "anybody in range")
                            + " can read it without the realm key");
        }
        return ExitCode.OK;
    }

    static long seconds(String typed) {
        Matcher span = SPAN.matcher(TypedText.line(typed).toLowerCase(Locale.ROOT));
        if (!span.matches()) {
            throw new CtlFailure(
                    ExitCode.USAGE, "--for takes a time with its unit, like 90s, 30m, 6h or 2d, not \"" + typed + "\"");
        }
        int unit = switch (span.group(2).charAt(0)) {
            case 's' -> 1;
            case 'm' -> 60;
            case 'h' -> 3_600;
            default -> 86_400;
        };
        return Math.min(
                Integer.MAX_VALUE, Math.round(Double.parseDouble(span.group(1).replace(',', '.')) * unit));
    }

    private static void print(BroadcastJson broadcast) {
        System.out.println("on " + broadcast.port() + " for " + Durations.formatRounded(broadcast.leftMillis())
                + "; a listener needs "
                + Plurals.count(broadcast.symbolsNeeded(), "symbol, which takes", "symbols, which take") + " "
                + Durations.formatRounded(broadcast.passMillis()));
        if (broadcast.passMillis() > broadcast.leftMillis()) {
            System.err.println("note: the broadcast ends before a listener can receive all of it; give a longer --for");
        }
    }

    private static boolean isSheet(Path to) {
        return to.toString().toLowerCase(Locale.ROOT).matches(".*\\.html?");
    }

    private boolean wantsFrames(Path to) {
        return frameBytes != null || extraPercent != null || isSheet(to);
    }

    private void writeRelease(NodeClient client, String name, Path to) {
        FileHeader header = ReleaseFiles.write(client, name, to);
        node.show(
                System.out,
                client.json()
                        .put("file", to.toString())
                        .put("bytes", header.fileBytes())
                        .put("readers", JsonEnums.text(header.audience())),
                () -> System.out.println("wrote " + to + " (" + Sizes.bytes(header.fileBytes())
                        + "), which mesh receive reads; " + ReleaseFiles.readersOf(header)));
    }

    /** Returns false if the capsule is too large for frames, and no option insists on them. */
    private boolean writeFrames(NodeClient client, String name, Path to) throws IOException {
        boolean sheet = isSheet(to);
        int bytes = frameBytes != null ? frameBytes : sheet ? QrSheet.FRAME_BYTES : AirFrame.MAX_BYTES;
        byte[] frames;
        try (InputStream in = client.send(RadioApi.frames(name, bytes, extraPercent)).stream()) {
            frames = in.readNBytes(FrameFile.MAX_BYTES);
        } catch (NodeRefusal e) {
            if (wantsFrames(to) || !NodeRefusal.hasCode(e, RefusalCode.TOO_LONG_FOR_FRAMES)) {
                throw e;
            }
            return false;
        }
        try {
            Files.write(
                    to, sheet ? QrSheet.html(TypedText.word(what), frames).getBytes(StandardCharsets.UTF_8) : frames);
        } catch (IOException e) {
            throw FileTrouble.writing(to, e);
        }
        int count = frames.length / bytes;
        node.show(
                System.out,
                client.json().put("file", to.toString()).put("frames", count).put("frameBytes", bytes),
                () -> System.out.println("wrote " + to
                        + (sheet
                                ? ": print it from a browser; mesh receive reads scans of it"
                                : ": " + Plurals.count(count, "frame") + " of " + bytes
                                        + " bytes; mesh receive reads it")));
        return true;
    }
}
