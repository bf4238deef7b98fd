package org.nonos.mesh.tests.model;

import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Loads the model and the code under test anew. All other classes are shared, so the JVM compiles the cryptography only once. */
final class FaultyLoader extends URLClassLoader {
    FaultyLoader(String classPath) throws MalformedURLException {
        super(new URL[0], FaultyLoader.class.getClassLoader());
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            addURL(Path.of(entry).toUri().toURL());
        }
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (Stream.of("gateway.", "ctl.", "zone.selection.", "tests.")
                .noneMatch(it -> name.startsWith("org.nonos.mesh." + it))) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded != null ? loaded : findClass(name);
    }
}
