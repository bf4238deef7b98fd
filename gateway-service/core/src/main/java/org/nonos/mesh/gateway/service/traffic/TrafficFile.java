package org.nonos.mesh.gateway.service.traffic;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.gateway.traffic.TrafficCount;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.protocol.text.SavedText;

/** Stores the count in the gateway's file {@code traffic}, as one line with the day, the sent bytes and the received bytes. */
record TrafficFile(Path file) {

    private static final Pattern LINE = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)\\s+(\\d{1,18})\\s+(\\d{1,18})");

    /** Returns nothing if there is no file. A damaged file stops the start, because counting from zero could cost money. */
    Optional<TrafficCount.Usage> read() {
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        try {
            Matcher line = SavedText.decode(Files.readAllBytes(file))
                    .asOptional()
                    .map(text -> LINE.matcher(text.strip()))
                    .filter(Matcher::matches)
                    .orElseThrow(this::damaged);
            return Optional.of(new TrafficCount.Usage(
                    LocalDate.parse(line.group(1)), Long.parseLong(line.group(2)), Long.parseLong(line.group(3))));
        } catch (DateTimeException e) {
            throw damaged();
        } catch (IOException e) {
            throw DataFolder.unusable(file + " cannot be read", e, file);
        }
    }

    private OperatorError damaged() {
        return new OperatorError(
                "traffic-damaged",
                file + " must hold a date, the sent bytes and the received bytes, such as"
                        + " \"2026-05-17 1200 3400\". Correct the file, or delete it to count this month's traffic from zero.");
    }

    void write(TrafficCount.Usage usage) {
        String line = usage.day() + " " + usage.sentBytes() + " " + usage.receivedBytes() + "\n";
        DataFolder.replacePrivateFile(file, line.getBytes(StandardCharsets.UTF_8));
    }
}
