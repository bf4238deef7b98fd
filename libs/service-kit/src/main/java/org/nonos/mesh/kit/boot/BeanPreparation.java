package org.nonos.mesh.kit.boot;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.jar.JarFile;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringApplicationAotProcessor;
import org.springframework.boot.web.context.reactive.StandardReactiveWebEnvironment;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.util.FileSystemUtils;

/**
 * A step of the build: runs Spring's ahead-of-time processing for a packaged program, and adds the classes that result to its jar.
 * Spring Boot's Maven goal would compile them with Maven's JDK, which may be older than ours, and into the module's library too.
 */
public final class BeanPreparation {

    private static final String CLASSES = "BOOT-INF/classes";

    private BeanPreparation() {}

    /** Is launched from the executable jar itself, as {@code docker/prepare-beans} shows. */
    public static void main(String[] args) throws IOException, ClassNotFoundException {
        Path jar = Path.of(System.getProperty("java.class.path"));
        Path work = jar.resolveSibling("prepared-beans");
        AbstractAotProcessor.Settings settings = AbstractAotProcessor.Settings.builder()
                .sourceOutput(work.resolve("sources"))
                .resourceOutput(work.resolve("resources"))
                .classOutput(work.resolve("classes"))
                .groupId("org.nonos.mesh")
                .artifactId("program")
                .build();
        new SpringApplicationAotProcessor(applicationOf(jar), settings, new String[0]).process();
        FileTime built = Files.getLastModifiedTime(jar);
        try (FileSystem zip = FileSystems.newFileSystem(jar)) {
            compile(settings.getSourceOutput(), unpack(zip, work.resolve("unpacked")), settings.getClassOutput());
            add(settings.getClassOutput(), zip.getPath(CLASSES));
        }
        Files.setLastModifiedTime(jar, built);
        FileSystemUtils.deleteRecursively(work);
    }

    /** Whether this JVM is that step. */
    static boolean isUnderWay() {
        return Boolean.getBoolean(AbstractAotProcessor.AOT_PROCESSING);
    }

    /** The variables and the data folder of whoever builds must not shape the program. */
    static void isolate(SpringApplication spring, Map<String, Object> defaults) {
        defaults.remove("spring.config.additional-location");
        defaults.put("spring.main.log-startup-info", "false");
        StandardEnvironment environment = new StandardReactiveWebEnvironment();
        environment.getPropertySources().remove(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME);
        environment.getPropertySources().remove(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME);
        spring.setEnvironment(environment);
    }

    private static Class<?> applicationOf(Path jar) throws IOException, ClassNotFoundException {
        try (JarFile file = new JarFile(jar.toFile())) {
            return Class.forName(file.getManifest().getMainAttributes().getValue("Start-Class"));
        }
    }

    /** Answers the class path; the compiler does not look into a jar's jars. */
    private static String unpack(FileSystem jar, Path folder) throws IOException {
        StringJoiner path =
                new StringJoiner(File.pathSeparator).add(folder.resolve(CLASSES).toString());
        for (Path entry : filesIn(jar.getPath("BOOT-INF"))) {
            Path file = folder.resolve(entry.toString());
            Files.createDirectories(file.getParent());
            Files.copy(entry, file, StandardCopyOption.REPLACE_EXISTING);
            if (entry.startsWith("BOOT-INF/lib")) {
                path.add(file.toString());
            }
        }
        return path.toString();
    }

    private static void compile(Path sources, String classPath, Path classes) throws IOException {
        List<String> arguments =
                new ArrayList<>(List.of("-proc:none", "-parameters", "-nowarn", "-d", classes.toString()));
        arguments.addAll(List.of("-cp", classPath + File.pathSeparator + classes));
        filesIn(sources).forEach(source -> arguments.add(source.toString()));
        StringWriter said = new StringWriter();
        PrintWriter to = new PrintWriter(said);
        if (ToolProvider.findFirst("javac").orElseThrow().run(to, to, arguments.toArray(String[]::new)) != 0) {
            throw new IOException("the bean definitions do not compile: " + said);
        }
    }

    /** New entries get the time of the others, so that two builds give the same jar. */
    private static void add(Path classes, Path root) throws IOException {
        FileTime time = Files.getLastModifiedTime(root);
        for (Path file : filesIn(classes)) {
            Path entry = root;
            for (Path name : classes.relativize(file)) {
                if (Files.notExists(entry)) {
                    setTimes(Files.createDirectory(entry), time);
                }
                entry = entry.resolve(name.toString());
            }
            setTimes(Files.copy(file, entry, StandardCopyOption.REPLACE_EXISTING), time);
        }
    }

    private static void setTimes(Path entry, FileTime time) throws IOException {
        Files.getFileAttributeView(entry, BasicFileAttributeView.class).setTimes(time, time, time);
    }

    private static List<Path> filesIn(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
