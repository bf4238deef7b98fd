package org.nonos.mesh.ctl.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.peer.MemberJson;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.admin.peer.PeerJson;
import org.nonos.mesh.admin.peer.PeerNameJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.text.TypedText;

/** Shows nodes by the names that their operator has given them, and finds the node that a typed word means. */
public final class NodeNames {
    private static final Pattern SHORT_ADDRESS = Pattern.compile("\\b[a-z2-7]{8}\\b");
    private static final int MIN_PREFIX_CHARS = 8;

    private final NodeClient client;
    private @Nullable Map<String, String> byAddress;

    /** The names are requested at their first use, so the client must still be open then. */
    public NodeNames(NodeClient client) {
        this.client = client;
    }

    /** Returns the node's name, or the beginning of its address if it has none. */
    public String of(String address) {
        return byAddress().getOrDefault(address, Sizes.brief(address));
    }

    /** Returns the node's name, or its whole address if it has none. */
    public String orAddress(String address) {
        return byAddress().getOrDefault(address, address);
    }

    /** Replaces the shortened addresses of named nodes in a sentence. */
    public String in(String sentence) {
        return SHORT_ADDRESS
                .matcher(sentence)
                .replaceAll(word -> Matcher.quoteReplacement(byAddress().entrySet().stream()
                        .filter(it -> it.getKey().startsWith(word.group()))
                        .map(Map.Entry::getValue)
                        .findFirst()
                        .orElse(word.group())));
    }

    /** Accepts what the tables show. Anything else is returned as it is, so that the node can say what is wrong with it. */
    public String address(String typed) {
        String word = TypedText.nodeName(typed);
        if (NodeId.parse(word).isOk()) {
            return word;
        }
        List<String> found = byAddress().entrySet().stream()
                .filter(it -> it.getValue().equalsIgnoreCase(word))
                .map(Map.Entry::getKey)
                .toList();
        if (found.isEmpty() && word.length() >= MIN_PREFIX_CHARS) {
            found = knownAddresses().stream()
                    .filter(it -> it.startsWith(word.toLowerCase(Locale.ROOT)))
                    .distinct()
                    .toList();
        }
        if (found.size() > 1) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "several nodes begin with " + word + ": " + String.join(", ", found) + "; give the whole address");
        }
        return found.isEmpty() ? word : found.getFirst();
    }

    private List<String> knownAddresses() {
        List<String> known = new ArrayList<>(byAddress().keySet());
        try {
            client.list(PeerApi.list()).map(PeerJson::onionAddress).forEach(known::add);
            known.add(client.send(NodeApi.status()).onionAddress());
            client.list(PeerApi.members()).map(MemberJson::onionAddress).forEach(known::add);
        } catch (NodeRefusal e) {
            // The command's own request then reports the refusal.
        }
        return known;
    }

    private Map<String, String> byAddress() {
        if (byAddress == null) {
            byAddress = load();
        }
        return byAddress;
    }

    private Map<String, String> load() {
        try {
            return client.send(PeerApi.names()).items().stream()
                    .collect(Collectors.toMap(PeerNameJson::onionAddress, it -> PeerText.plain(it.name())));
        } catch (NodeRefusal e) {
            // A publish token may not read the names.
            return Map.of();
        }
    }
}
