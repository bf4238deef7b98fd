package org.nonos.mesh.kit.trace;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;

/** Keeps Spring Boot's tracing out of the main context, where it would export URLs. {@link SpanExport} starts what we use. */
final class TracingImportFilter implements AutoConfigurationImportFilter {

    private static final Pattern TRACING =
            Pattern.compile("org\\.springframework\\.boot\\.(micrometer\\.tracing|opentelemetry|zipkin)\\.");

    @Override
    public boolean[] match(@Nullable String[] classes, AutoConfigurationMetadata metadata) {
        boolean[] imported = new boolean[classes.length];
        for (int i = 0; i < classes.length; i++) {
            imported[i] = !TRACING.matcher(String.valueOf(classes[i])).lookingAt();
        }
        return imported;
    }
}
