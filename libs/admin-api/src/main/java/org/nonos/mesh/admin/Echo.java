package org.nonos.mesh.admin;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** On the body of a request: what a GET answered may be sent back whole, so the other fields of that answer are known. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Echo {
    /** That answer. */
    Class<? extends Record> value();
}
