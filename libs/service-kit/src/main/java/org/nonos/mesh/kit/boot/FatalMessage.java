package org.nonos.mesh.kit.boot;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.logging.logback.StructuredLogEncoder;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * Formats the reason for a failed start, as JSON if the operator chose structured logs. It cannot use a logger, because a
 * wrong setting ends the start before Spring has configured logging.
 */
final class FatalMessage implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {

    private final String[] arguments;
    private @Nullable Environment environment;

    FatalMessage(String... arguments) {
        this.arguments = arguments.clone();
    }

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        environment = event.getEnvironment();
    }

    /** This listener runs before those that read and check the settings, because they may throw. */
    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE;
    }

    String format(String sentence) {
        try {
            Environment settings = environment == null ? withoutFiles() : environment;
            String format = settings.getProperty("logging.structured.format.console", "");
            if (!format.isBlank()) {
                return structured(sentence, format, settings);
            }
        } catch (RuntimeException e) {
            // The format may be the very setting that is wrong, and the operator must still see the reason.
        }
        return "error: " + sentence;
    }

    private Environment withoutFiles() {
        StandardEnvironment early = new StandardEnvironment();
        early.getPropertySources().addFirst(new SimpleCommandLinePropertySource(arguments));
        return early;
    }

    private static String structured(String sentence, String format, Environment settings) {
        LoggerContext logback = new LoggerContext();
        logback.putObject(Environment.class.getName(), settings);
        StructuredLogEncoder encoder = new StructuredLogEncoder();
        encoder.setContext(logback);
        encoder.setFormat(format);
        encoder.start();
        LoggingEvent event =
                new LoggingEvent("", logback.getLogger(MeshApplication.class), Level.ERROR, sentence, null, null);
        event.setMDCPropertyMap(Map.of());
        return new String(encoder.encode(event), StandardCharsets.UTF_8).strip();
    }
}
