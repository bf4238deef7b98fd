package org.nonos.mesh.gateway.service.web.event;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.event.NewOperatorEventJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.event.OperatorEventService;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.text.TypedText;

/** Checks that an event can carry what an operator wants to send. */
final class OperatorEventChecks {

    private OperatorEventChecks() {}

    static String type(NewOperatorEventJson asked) {
        return word("The type", Objects.requireNonNullElse(asked.type(), "notice"), OperatorEvent.MAX_TYPE_BYTES);
    }

    static String topic(String given) {
        return word("The topic", given, OperatorEvent.MAX_TYPE_BYTES);
    }

    /** With the text among them. */
    static SortedMap<String, String> attributes(NewOperatorEventJson asked) {
        Map<String, @Nullable String> attributes = asked.attributes();
        SortedMap<String, String> all = new TreeMap<>();
        if (attributes != null) {
            attributes.forEach((key, value) -> all.put(
                    word("An attribute's name", key, OperatorEvent.MAX_KEY_BYTES),
                    line("The attribute " + key, value, OperatorEvent.MAX_VALUE_BYTES)));
        }
        if (all.put(OperatorEventService.TEXT, word("The text", asked.text(), OperatorEvent.MAX_VALUE_BYTES)) != null) {
            throw refused("No attribute may be named text.");
        }
        if (all.size() > OperatorEvent.MAX_ATTRIBUTES) {
            throw refused("An event may have at most " + (OperatorEvent.MAX_ATTRIBUTES - 1) + " attributes.");
        }
        return all;
    }

    private static String word(String what, @Nullable String given, int maxBytes) {
        if (given != null && given.isBlank()) {
            throw refused(what + " is empty.");
        }
        return line(what, given, maxBytes);
    }

    private static String line(String what, @Nullable String given, int maxBytes) {
        if (given == null) {
            throw refused(what + " is missing.");
        }
        if (!TypedText.isPlainLine(given)) {
            throw refused(what
                    + " must be one line of printable characters, without marks that change the direction of text.");
        }
        int bytes = given.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > maxBytes) {
            throw refused(what + " has " + bytes + " bytes of UTF-8, but at most " + maxBytes + " are allowed.");
        }
        return given;
    }

    private static CallFailure refused(String sentence) {
        return CallFailure.badRequest(ErrorCodes.BAD_EVENT, sentence);
    }
}
