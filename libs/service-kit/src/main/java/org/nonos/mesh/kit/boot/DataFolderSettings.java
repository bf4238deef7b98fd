package org.nonos.mesh.kit.boot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.protocol.settings.SettingValue;
import org.nonos.mesh.protocol.text.TypedText;
import org.springframework.boot.context.config.ConfigData;
import org.springframework.boot.context.config.ConfigDataLoader;
import org.springframework.boot.context.config.ConfigDataLoaderContext;
import org.springframework.boot.context.config.ConfigDataLocation;
import org.springframework.boot.context.config.ConfigDataLocationResolver;
import org.springframework.boot.context.config.ConfigDataLocationResolverContext;
import org.springframework.boot.context.config.ConfigDataResource;
import org.springframework.boot.logging.DeferredLogFactory;
import org.springframework.core.io.FileSystemResource;

/**
 * Finds {@code mesh.properties} in the data folder for the location {@value #LOCATION}. The framework's own locations are
 * lists and addresses, in which commas, semicolons, brackets and percent signs of a folder's name mean something.
 */
public final class DataFolderSettings implements ConfigDataLocationResolver<DataFolderSettings.File> {

    public static final String LOCATION = "mesh-data-folder:";

    private static final String NAME = "mesh.properties";

    /** The file, which is there. */
    static final class File extends ConfigDataResource {

        private final Path path;

        File(Path path) {
            this.path = path;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof File file && path.equals(file.path);
        }

        @Override
        public int hashCode() {
            return path.hashCode();
        }

        @Override
        public String toString() {
            return path.toString();
        }
    }

    /** Reads it. */
    static final class Loader implements ConfigDataLoader<File> {

        private final SettingsToUtf8 migration;

        Loader(DeferredLogFactory logs) {
            this.migration = new SettingsToUtf8(logs.getLog(SettingsToUtf8.class));
        }

        @Override
        public ConfigData load(ConfigDataLoaderContext context, File file) {
            try {
                migration.applyIfDue(file.path);
                return new ConfigData(new SettingsFile().load(file.path.toString(), new FileSystemResource(file.path)));
            } catch (IOException e) {
                throw new OperatorError(
                        "settings-unreadable",
                        file.path + " cannot be read (" + e.getClass().getSimpleName()
                                + "); make it a file that this user may read",
                        e);
            }
        }
    }

    @Override
    public boolean isResolvable(ConfigDataLocationResolverContext context, ConfigDataLocation location) {
        return location.hasPrefix(LOCATION);
    }

    @Override
    public List<File> resolve(ConfigDataLocationResolverContext context, ConfigDataLocation location) {
        String named = TypedText.strip(
                context.getBinder().bind("mesh.data-dir", String.class).orElse(""));
        try {
            String folder = SettingValue.isPathWithQuotes(named, Files::exists) ? named : TypedText.line(named);
            Path file = MeshProperties.home(folder).resolve(NAME).toAbsolutePath();
            return Files.exists(file) ? List.of(new File(file)) : List.of();
        } catch (InvalidPathException e) {
            throw new OperatorError(
                    "data-folder-unusable", "mesh.data-dir is not a valid path on this system: " + e.getMessage(), e);
        }
    }
}
