package org.nonos.mesh.kit.boot;

import org.springframework.boot.context.properties.bind.Binder;

/** A bean of this type adds to the check of settings what their records cannot judge alone, such as a file that a setting names. */
@FunctionalInterface
public interface SettingsRule {

    /** Throws what a start with these settings would throw, and changes nothing. */
    void check(Binder settings);
}
