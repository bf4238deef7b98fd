package org.nonos.mesh.kit.boot;

import java.util.List;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.io.support.SpringFactoriesLoader;

/** A class that {@code spring.factories} lists under this type adds to the check of settings what their records cannot judge alone, such as a file that a setting names. */
public interface SettingsRule {

    /** Throws what a start with these settings would throw, and changes nothing. */
    void check(Binder settings);

    /** Checks the settings of a stopped node that runs in one process, whose start may add options that are not known here. */
    default void checkWithoutOptions(Binder settings) {
        check(settings);
    }

    static List<SettingsRule> all() {
        return SpringFactoriesLoader.loadFactories(SettingsRule.class, SettingsRule.class.getClassLoader());
    }
}
