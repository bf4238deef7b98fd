package org.nonos.mesh.kit.boot;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.local.LocalTransport;
import org.nonos.mesh.kit.loop.CoreLoop;
import org.nonos.mesh.protocol.layer.Layer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/** Starts a mesh process with its defaults; a start that fails ends in one sentence and exit status 78. */
public final class MeshApplication {

    private static final Logger LOG = LoggerFactory.getLogger(MeshApplication.class);

    /** EX_CONFIG of BSD's sysexits: the operator can mend it. */
    public static final int EXIT_CONFIG = 78;

    /** EX_SOFTWARE: a layer has ended by an error of the Java machine. */
    public static final int EXIT_ENDED = 70;

    /** This is EX_TEMPFAIL, after which a service manager starts the node again. */
    private static final int EXIT_TRY_LATER = 75;

    private static final int BASE_HTTP_PORT = 8640;

    /**
     * Netty's search for buffers that were never released keeps a stack trace of one buffer in 128: a fortieth of a busy
     * relay's CPU. Tests run with it, a node unless told otherwise without.
     */
    private static final String LEAK_DETECTION = "io.netty.leakDetection.level";

    /** What libraries would set up, or look into, at every start although nothing here uses it. */
    private static final List<String> UNUSED = List.of(
            "org.springframework.boot.autoconfigure.aop.AopAutoConfiguration",
            "org.springframework.boot.actuate.autoconfigure.endpoint.jackson.Jackson2EndpointAutoConfiguration",
            "org.springframework.boot.validation.autoconfigure.ValidationAutoConfiguration",
            "org.springdoc.core.configuration.SpringDocDataRestConfiguration",
            "org.springdoc.core.configuration.SpringDocFunctionCatalogConfiguration",
            "org.springdoc.core.configuration.SpringDocGroovyConfiguration",
            "org.springdoc.core.configuration.SpringDocHateoasConfiguration",
            "org.springdoc.core.configuration.SpringDocJacksonKotlinModuleConfiguration",
            "org.springdoc.core.configuration.SpringDocJavadocConfiguration",
            "org.springdoc.core.configuration.SpringDocKotlinConfiguration",
            "org.springdoc.core.configuration.SpringDocKotlinxConfiguration",
            "org.springdoc.core.configuration.SpringDocPageableConfiguration",
            "org.springdoc.core.configuration.SpringDocSecurityConfiguration",
            "org.springdoc.core.configuration.SpringDocSortConfiguration");

    private MeshApplication() {}

    /** Runs the application with these layers; all six make a whole node. With the argument {@code check-settings}, the process only checks its settings, and exits. */
    public static ConfigurableApplicationContext run(Class<?> application, List<Layer> layers, String... args) {
        if (SettingsCheck.isAskedFor(args)) {
            run(SettingsCheck.class, layers, SettingsCheck.quietly(args)).close();
            if (layers.size() == 1) {
                System.out.println("the settings of " + layers.getFirst().id() + " are good");
            }
            System.exit(0);
        }
        if (System.getProperty(LEAK_DETECTION) == null) {
            System.setProperty(LEAK_DETECTION, "disabled");
        }
        if (layers.size() < Layer.values().length) {
            LocalTransport.Network.shortenAddressCaches();
        }
        Thread.setDefaultUncaughtExceptionHandler(MeshApplication::threadEnded);
        SpringApplication spring = new SpringApplication(application);
        Map<String, Object> defaults = defaults(layers);
        if (BeanPreparation.isUnderWay()) {
            BeanPreparation.isolate(spring, defaults);
            spring.setDefaultProperties(defaults);
            return spring.run();
        }
        spring.setDefaultProperties(defaults);
        spring.setRegisterShutdownHook(true);
        FatalMessage fatal = new FatalMessage(args);
        spring.addListeners(fatal);
        AtomicReference<@Nullable ConfigurableEnvironment> environment = new AtomicReference<>();
        spring.addListeners((ApplicationEnvironmentPreparedEvent prepared) -> {
            environment.set(prepared.getEnvironment());
            PreparedBeans.decide(application, prepared.getEnvironment());
        });
        try {
            CommandLineCheck.checkLetters();
            CommandLineCheck.check(ConfigurationKeys.onClassPath(application.getClassLoader()), args);
            ConfigurableApplicationContext context = spring.run(args);
            OldGarbage.watch();
            return context;
        } catch (RuntimeException e) {
            String sentence = StartFailure.sentence(e, environment.get());
            System.err.println(fatal.format(sentence));
            System.exit(StartFailure.mayPass(environment.get()) ? EXIT_TRY_LATER : EXIT_CONFIG);
            throw e;
        }
    }

    /** A node without one of its layers looks alive and is not, so its process ends and is started anew by its keeper. */
    private static void threadEnded(Thread thread, Throwable failure) {
        LOG.error("thread {} has ended", thread.getName(), failure);
        if (failure instanceof CoreLoop.EndedError) {
            Runtime.getRuntime().halt(EXIT_ENDED);
        }
    }

    static boolean runsHere(Environment environment, Layer layer) {
        String layers = environment.getProperty("mesh.layers", "");
        boolean listed = layers.isEmpty() || List.of(layers.split(",")).contains(layer.id());
        return listed && environment.getProperty("mesh." + layer.id() + ".enabled", Boolean.class, true);
    }

    static Map<String, Object> defaults(List<Layer> layers) {
        Map<String, Object> defaults = new HashMap<>();
        defaults.put(
                "mesh.layers", String.join(",", layers.stream().map(Layer::id).toList()));
        defaults.put(
                "spring.application.name",
                layers.size() == 1 ? layers.getFirst().id() : "node");
        defaults.put("spring.config.additional-location", "optional:" + DataFolderSettings.LOCATION);
        defaults.put("spring.main.banner-mode", "off");
        defaults.put("spring.main.web-application-type", "reactive");
        defaults.put("spring.autoconfigure.exclude", String.join(",", UNUSED));
        defaults.put("server.address", "127.0.0.1");
        defaults.put("server.port", BASE_HTTP_PORT + layers.getFirst().wireNumber());
        defaults.put("server.shutdown", "graceful");
        // The graceful shutdown has already waited for requests, so Netty need not stay idle for two more seconds.
        defaults.put("spring.reactor.netty.shutdown-quiet-period", "0s");
        defaults.put("spring.lifecycle.timeout-per-shutdown-phase", "5s");
        defaults.put("management.endpoints.web.exposure.include", "health,prometheus");
        defaults.put("management.endpoint.health.probes.enabled", "true");
        defaults.put("management.endpoint.health.probes.add-additional-paths", "true");
        defaults.put("management.health.diskspace.enabled", "false");
        if (layers.contains(Layer.GATEWAY)) {
            // The gateway presents the node: it is ready once every layer has been there.
            defaults.put("management.endpoint.health.group.readiness.include", "readinessState,layers");
            defaults.put("management.endpoint.health.group.readiness.show-details", "always");
        }
        defaults.put("logging.level.root", "warn");
        defaults.put("logging.level.org.nonos.mesh", "info");
        // Speaks only when a client broke off or garbled a request that was already answered, and with a stack trace.
        defaults.put("logging.level.org.springframework.web.server.adapter", "off");
        // A start that fails is told in one sentence; the framework's pages about it would hide that sentence.
        defaults.put("logging.level.org.springframework.boot.web.server.reactive.context", "error");
        defaults.put("logging.level.org.springframework.boot.diagnostics", "off");
        // It warns at every start that the API is documented; that is meant so, behind the admin token.
        defaults.put("logging.level.org.springdoc", "error");
        // Its warnings would name the services that a browser visits.
        defaults.put("logging.level.reactor.netty.http.client", "off");
        // Its warnings about malformed requests would name the visitors' addresses.
        defaults.put("logging.level.reactor.netty.http.server", "error");
        // It logs a stack trace when another node exits during its clean-up. A failure to load is thrown anyway.
        defaults.put("logging.level.org.sqlite.SQLiteJDBCLoader", "off");
        // It logs a stack trace for each failed lookup of a stopped service, which ConnectionWatch reports in one line.
        defaults.put("logging.level.io.grpc.internal.ManagedChannelImpl", "error");
        // It logs a stack trace for each batch of spans that is lost, which ReportingExporter reports in one line.
        defaults.put("logging.level.io.opentelemetry", "off");
        defaults.put(
                "logging.pattern.console",
                "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{0}: %msg%replace( traceId=%X{traceId}){'^ traceId=$', ''}%n");
        return defaults;
    }
}
