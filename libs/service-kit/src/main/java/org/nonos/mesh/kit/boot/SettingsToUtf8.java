package org.nonos.mesh.kit.boot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.logging.Log;
import org.nonos.mesh.kit.store.DataFormat;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.migration.Migration;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.text.OldEncodings;
import org.nonos.mesh.protocol.text.SavedText;

/**
 * Saves the data folder's settings file as UTF-8 if it has an encoding that only releases up to 0.6.0 read. The text stays the one that
 * they read, so the node stays in its realm.
 *
 * <p>The settings are needed before any layer opens its folder. This step therefore runs ahead of the layers' runners, and they record its
 * format afterwards.
 */
record SettingsToUtf8(Log log) implements Migration<Path> {

    /** Bytes outside these ranges are of a Windows code page, which no release has read. */
    private static final Pattern LATIN_1 = Pattern.compile("[\\t\\n\\r\\f\\x20-\\x7f\\xa0-\\xff]*");

    @Override
    public int format() {
        return 7;
    }

    /** A file that cannot be replaced stays as it is. Its reader then refuses it, and tells the operator to save it as UTF-8. */
    void applyIfDue(Path file) throws IOException {
        if (!SavedText.decode(Files.readAllBytes(file)).isOk()) {
            try {
                if (isInOldFolder(file)) {
                    apply(file);
                }
            } catch (IOException e) {
                log.warn(file + " cannot be converted to UTF-8 (" + e.getClass().getSimpleName() + ")");
            }
        }
    }

    private boolean isInOldFolder(Path file) throws IOException {
        for (Layer layer : Layer.values()) {
            Path folder = file.resolveSibling(layer.id());
            if (Files.isDirectory(folder) && DataFormat.of(folder) < format()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void apply(Path file) throws IOException {
        byte[] saved = Files.readAllBytes(file);
        Optional<String> text = OldEncodings.decode(saved)
                .asOptional()
                .or(() -> Optional.of(new String(saved, ISO_8859_1)).filter(SettingsToUtf8::isLatin1));
        if (text.isPresent()) {
            replace(file.toRealPath(), text.get());
            log.info(file + " has been converted to UTF-8; keep that encoding when you edit it");
        }
    }

    /** A file that begins with a byte-order mark is damaged Unicode, and no Latin-1. */
    private static boolean isLatin1(String text) {
        return LATIN_1.matcher(text).matches() && !text.startsWith("\u00ff\u00fe") && !text.startsWith("\u00fe\u00ff");
    }

    /** The copy keeps the file's owner and mode. Its name is unique, because six services may start in one folder at once. */
    private static void replace(Path file, String text) throws IOException {
        Path next = Files.createTempFile(file.getParent(), "mesh", ".new");
        try {
            Files.copy(file, next, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
            Files.writeString(next, text, UTF_8);
            DurableFiles.sync(next);
            DurableFiles.commit(next, file);
        } finally {
            Files.deleteIfExists(next);
        }
    }
}
