package org.nonos.mesh.apps.releases.service.follow;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import org.nonos.mesh.apps.releases.follow.FollowSyntax;
import org.nonos.mesh.gateway.service.feature.FeatureSettings;
import org.nonos.mesh.protocol.text.SavedText;
import org.nonos.mesh.rollout.writer.FollowSpec;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The follows that the operator declares.
 *
 * @param follows entries like "start stable.shop link-file=/run/secrets/shop"
 */
@ConfigurationProperties("mesh.gateway")
public record FollowProperties(@DefaultValue List<String> follows) implements FeatureSettings {

    private static final int MAX_FILE_BYTES = 16_384;

    public FollowProperties {
        follows = List.copyOf(follows);
        parse(follows);
    }

    List<FollowSpec> specs() {
        return parse(follows);
    }

    private static List<FollowSpec> parse(List<String> entries) {
        try {
            return FollowSyntax.list(entries, FollowProperties::readLink);
        } catch (IllegalArgumentException e) {
            // A failed start shows only the innermost cause, so this exception has none.
            throw new IllegalArgumentException("mesh.gateway.follows: " + e.getMessage());
        }
    }

    private static String readLink(String file) {
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            return SavedText.read(
                    in.readNBytes(MAX_FILE_BYTES), why -> new IllegalArgumentException("its link-file " + why));
        } catch (IOException | InvalidPathException _) {
            throw new IllegalArgumentException(
                    "its link-file cannot be read; check the path and the file's permissions");
        }
    }

    @Override
    public String toString() {
        return "FollowProperties[]";
    }
}
