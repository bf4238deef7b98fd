package org.nonos.mesh.gateway.service.web.node;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.node.LogLevelJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.protocol.layer.Layer;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;

@ApiEndpoint(summary = "how much a layer logs until the next start: `all`, or a layer in the gateway's process")
final class SetLogLevel {

    private final LoggingSystem logging;
    private final Environment environment;

    SetLogLevel(LoggingSystem logging, Environment environment) {
        this.logging = logging;
        this.environment = environment;
    }

    private static final List<String> LEVELS = List.of("error", "warn", "info", "debug", "trace");

    /** Libraries' loggers are out of reach: they would write headers, and so the token. */
    @PutMapping("/log-levels/{layer}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void set(@PathVariable String layer, @RequestBody LogLevelJson asked) {
        String level = Params.word(Objects.requireNonNullElse(asked.level(), ""));
        String name = Params.word(layer);
        List<String> here = List.of(
                environment.getProperty("mesh.layers", Layer.GATEWAY.id()).split(","));
        if (!LEVELS.contains(level)) {
            throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, "level is one of " + String.join(", ", LEVELS) + ".");
        }
        if (!name.equals("all") && !here.contains(name)) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST, "This process logs for: all, " + String.join(", ", here) + ".");
        }
        for (String each : name.equals("all") ? here : List.of(name)) {
            logging.setLogLevel("org.nonos.mesh." + each, LogLevel.valueOf(level.toUpperCase(Locale.ROOT)));
        }
    }
}
