package org.nonos.mesh.kit.boot;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.protocol.settings.SettingsLines;
import org.nonos.mesh.protocol.text.SavedText;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.PropertySourceLoader;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.AbstractResource;
import org.springframework.core.io.Resource;

/** Reads .properties files as {@link SavedText} and {@link SettingsLines} do. The framework alone would take them for Latin-1. */
@Order(Ordered.HIGHEST_PRECEDENCE)
public final class SettingsFile implements PropertySourceLoader {

    private final PropertiesPropertySourceLoader strict = new PropertiesPropertySourceLoader();

    @Override
    public String[] getFileExtensions() {
        return new String[] {"properties"};
    }

    @Override
    public List<PropertySource<?>> load(String name, Resource file) throws IOException {
        return strict.load(name, new Read(file, SettingsLines.strict(text(file))));
    }

    /** An encoding that the operator names in the location counts. */
    @Override
    public List<PropertySource<?>> load(String name, Resource file, @Nullable Charset encoding) throws IOException {
        return encoding == null
                ? load(name, file)
                : strict.load(name, new Read(file, SettingsLines.strict(file.getContentAsString(encoding))));
    }

    private static String text(Resource file) throws IOException {
        return SavedText.read(
                file.getContentAsByteArray(), why -> new OperatorError("settings-no-text", nameOf(file) + " " + why));
    }

    static String nameOf(Resource file) {
        try {
            return file.getFile().toString();
        } catch (IOException e) {
            return file.getDescription();
        }
    }

    /** The strict form of a file, under the file's name. */
    static final class Read extends AbstractResource {

        private final Resource file;
        private final String strict;

        private Read(Resource file, String strict) {
            this.file = file;
            this.strict = strict;
        }

        /** Returns the lines, which have the numbers that they have in the file. */
        List<String> lines() {
            return strict.lines().toList();
        }

        @Override
        public String getFilename() {
            return String.valueOf(file.getFilename());
        }

        @Override
        public String getDescription() {
            return nameOf(file);
        }

        @Override
        public InputStream getInputStream() {
            return new ByteArrayInputStream(strict.getBytes(StandardCharsets.ISO_8859_1));
        }
    }
}
