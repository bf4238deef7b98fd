package org.nonos.mesh.tests.planting;

import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;

/** Loads a model and the code under test anew. All other classes are shared, so the JVM compiles the cryptography only once. */
final class FaultyLoader extends URLClassLoader {
    private final List<String> packages;

    FaultyLoader(String classPath, List<String> packages) throws MalformedURLException {
        super(new URL[0], FaultyLoader.class.getClassLoader());
        this.packages = packages;
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            addURL(Path.of(entry).toUri().toURL());
        }
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (packages.stream().noneMatch(it -> name.startsWith("org.nonos.mesh." + it + "."))) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded != null ? loaded : findClass(name);
    }
}
