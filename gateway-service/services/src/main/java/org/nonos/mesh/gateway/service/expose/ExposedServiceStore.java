package org.nonos.mesh.gateway.service.expose;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.rendezvous.ExposedService;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * The exposed services, kept in {@code services.json} of the gateway's folder. No key lies in it: a service's keys are
 * derived from the node's own and the service's id.
 */
final class ExposedServiceStore {

    static final String FILE = "services.json";
    private static final int MAX_FILE_BYTES = 1 << 20;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path file;
    private final Map<String, ExposedService> services = new LinkedHashMap<>();

    /** These services came from a backup, and are not served until the operator confirms them. */
    private Set<String> suspended = new HashSet<>();

    /** @throws OperatorError when there is a file that cannot be read */
    ExposedServiceStore(Path folder) {

        this.file = folder.resolve(FILE);
        if (Files.exists(file)) {
            try {
                if (Files.size(file) > MAX_FILE_BYTES) {
                    throw damaged("it is too long");
                }
                for (JsonNode entry : JSON.readTree(Files.readAllBytes(file))) {
                    read(entry);
                }
            } catch (IOException | JacksonException e) {
                throw damaged(e.getClass().getSimpleName());
            }
        }
    }

    private void read(JsonNode entry) {
        List<Bytes32> clients = new ArrayList<>();
        for (JsonNode client : entry.path("clients")) {
            clients.add(Bytes32.parseHex(client.asString(""))
                    .asOptional()
                    .orElseThrow(() -> damaged("a client key is damaged")));
        }
        String host = entry.path("targetHost").asString("");
        Decoded<ExposedService> service = ExposedService.of(
                entry.path("id").asString(""),
                entry.path("atNode").asBoolean(false),
                entry.path("port").asInt(0),
                entry.path(portField(host)).asInt(0),
                clients);
        if (!(service instanceof Decoded.Ok<ExposedService>(ExposedService good))) {
            throw damaged(service.refusalCode());
        }
        services.put(good.id(), good.onHost(host));
        if (entry.path("suspended").asBoolean(false)) {
            suspended.add(good.id());
        }
    }

    /** A port of another host has a field of its own, so that it is never taken for a port of this machine. */
    private static String portField(String host) {
        return host.isEmpty() ? "targetPort" : "targetHostPort";
    }

    private OperatorError damaged(String why) {
        return new OperatorError(
                "services-file-damaged", file + " cannot be read (" + why + "); restore it, or delete it");
    }

    synchronized List<ExposedService> all() {
        return List.copyOf(services.values());
    }

    /**
     * Durable when it returns.
     *
     * @throws StoreException when it cannot be written; then nothing has changed
     */
    synchronized void add(ExposedService service) {
        Map<String, ExposedService> next = new LinkedHashMap<>(services);
        next.put(service.id(), service);
        write(next.values(), suspended);
        services.put(service.id(), service);
    }

    synchronized boolean isSuspended(String id) {
        return suspended.contains(id);
    }

    /** Suspends all services, and is durable as {@link #add} is. */
    synchronized void suspendAll() {
        setSuspended(Set.copyOf(services.keySet()));
    }

    synchronized void confirm(String id) {
        setSuspended(suspended.stream().filter(it -> !it.equals(id)).collect(Collectors.toSet()));
    }

    private void setSuspended(Set<String> next) {
        if (!next.equals(suspended)) {
            write(services.values(), next);
            suspended = next;
        }
    }

    /** As {@link #add}; false when there is no such service. */
    synchronized boolean remove(String id) {
        if (!services.containsKey(id)) {
            return false;
        }
        Map<String, ExposedService> next = new LinkedHashMap<>(services);
        next.remove(id);
        write(next.values(), suspended);
        services.remove(id);
        return true;
    }

    private void write(Collection<ExposedService> all, Set<String> suspendedIds) {
        List<Map<String, Object>> entries = new ArrayList<>();
        for (ExposedService service : all) {
            Map<String, Object> entry = new LinkedHashMap<>();
            entry.put("id", service.id());
            entry.put("atNode", service.atNode());
            entry.put("port", service.port());
            entry.put("targetHost", service.targetHost());
            entry.put(portField(service.targetHost()), service.targetPort());
            entry.put("clients", service.clients().stream().map(Bytes32::hex).toList());
            entry.put("suspended", suspendedIds.contains(service.id()));
            entries.add(entry);
        }
        DataFolder.replacePrivateFile(file, JSON.writeValueAsBytes(entries));
    }
}
