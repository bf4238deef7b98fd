package org.nonos.mesh.gateway.service.web.capsule;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.nonos.mesh.admin.event.NodeEvent;

/** Why a fetch failed, in words alone. */
public final class FetchFailure {

    /** Routing's reason, to its end, with the code that it puts before it for programs: "…: no-path: no path to …". */
    private static final Pattern CODED = Pattern.compile(": (?:busy|[a-z]+(?:-[a-z]+)+): (.+?)(?=\\.(?: |$)|$)");

    private FetchFailure() {}

    static String sentence(String failure) {
        return CODED.matcher(failure).replaceAll(" ($1)");
    }

    /** An event, in which a fetch's failure reads as it does in the list of transfers. */
    public static NodeEvent inWords(NodeEvent event) {
        String failure = event.attributes().get("failure");
        if (failure == null) {
            return event;
        }
        Map<String, String> attributes = new TreeMap<>(event.attributes());
        attributes.put("failure", sentence(failure));
        return new NodeEvent(event.id(), event.type(), event.atMillis(), attributes);
    }
}
