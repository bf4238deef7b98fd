package org.nonos.mesh.kit.boot;

import java.util.Arrays;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Takes the place of the application, and reads its settings as a start would. It opens neither a folder nor a port. */
@ConfigurationPropertiesScan("org.nonos.mesh")
final class SettingsCheck {
    private static final String ARGUMENT = "check-settings";

    SettingsCheck(Environment environment) {
        Binder settings = Binder.get(environment);
        boolean wholeNode = environment.getProperty("mesh.layers", "").contains(",");
        SettingsRule.all()
                .forEach(wholeNode ? rule -> rule.checkWithoutOptions(settings) : rule -> rule.check(settings));
    }

    static boolean isAskedFor(String[] args) {
        return Arrays.asList(args).contains(ARGUMENT);
    }

    /** Returns the arguments with which this class is started. */
    static String[] quietly(String[] args) {
        return Stream.concat(
                        Stream.of(
                                "--spring.main.web-application-type=none",
                                "--spring.main.log-startup-info=false",
                                "--logging.level.org.springframework.context=error"),
                        Arrays.stream(args).filter(it -> !it.equals(ARGUMENT)))
                .toArray(String[]::new);
    }
}
