package org.nonos.mesh.ctl.file;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.protocol.text.TypedId;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneLink;

/** Hashes, capsule ids and links, with comments after #. Names are refused: in somebody else's list they mean other zones. */
public final class DenyListFile {

    private static final int MAX_BYTES = 16 << 20;
    private static final Pattern HASH = Pattern.compile("(?:zone|capsule):[0-9a-f]{64}");
    private static final Pattern SEPARATOR = Pattern.compile("[\\h,;]+");
    private static final Pattern COMMENT = Pattern.compile("#.*|^\\h*//.*");

    private DenyListFile() {}
    /** @throws CtlFailure that names the first line with anything else */
    public static List<String> read(Path file) {
        List<String> lines = TextInput.read(file, MAX_BYTES).lines().toList();
        List<String> entries = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            int line = i + 1;
            SEPARATOR
                    .splitAsStream(COMMENT.matcher(lines.get(i)).replaceFirst(""))
                    .map(TypedText::word)
                    .filter(word -> !word.isEmpty())
                    .map(
                            word -> entry(word)
                                    .orElseThrow(
                                            () -> new CtlFailure(
                                                    ExitCode.USAGE,
                                                    TextInput.name(file) + ", line " + line
                                                            + ": expected zone:HASH, capsule:HASH, a capsule id or a link; correct it, or put # before a comment. Nothing was changed")))
                    .forEach(entries::add);
        }
        return entries;
    }

    private static Optional<String> entry(String word) {
        return Optional.of(word.toLowerCase(Locale.ROOT))
                .filter(HASH.asMatchPredicate())
                .or(() -> TypedId.parse(word).asOptional().map(Bytes32::hex))
                .or(() -> ZoneLink.parse(word)
                        .asOptional()
                        .map(link -> ZoneLink.to(link.address()).secretText()));
    }
}
