package org.nonos.mesh.tests.model;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.admin.zone.SourceJson;
import org.nonos.mesh.ctl.publish.FolderSelection;
import org.nonos.mesh.ctl.publish.ShareSource;
import org.nonos.mesh.gateway.zone.message.ZoneRequest;
import org.nonos.mesh.gateway.zone.node.VirtualNode;
import org.nonos.mesh.gateway.zone.owner.OwnedZone;
import org.nonos.mesh.gateway.zone.owner.ShareAttempt;
import org.nonos.mesh.gateway.zone.owner.ShareRequest;
import org.nonos.mesh.gateway.zone.owner.ZoneRecovery;
import org.nonos.mesh.gateway.zone.owner.ZoneSource;
import org.nonos.mesh.gateway.zone.owner.ZoneStatus;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.ZoneEntry;
import org.nonos.mesh.zone.ZoneLink;
import org.springframework.util.FileSystemUtils;

/** The owner's commands on a virtual node. Each records what it has told the user. */
final class Owner {
    final List<Told> links = new ArrayList<>();

    private final VirtualNode node;
    private final Path home;

    /** What the user has put into each source, and has excluded as NAME/PATH. */
    private final Map<String, Map<String, String>> sources = Map.of("x", new TreeMap<>(), "y", new TreeMap<>());

    private final Set<String> excluded = new HashSet<>();
    private Optional<Saved> backup = Optional.empty();

    private record Saved(Set<String> excluded, Map<Told, Set<Map<String, String>>> known) {}

    Owner(VirtualNode node, Path home) throws IOException {
        this.node = node;
        this.home = home;
        for (String name : sources.keySet()) {
            edit(name, "a", name + " first");
            edit(name, "pay.csv", name + " salaries");
        }
    }

    void edit(String name, String path, String text) throws IOException {
        Folders.write(home.resolve(name).resolve(path), text);
        sources.get(name).put(path, text);
    }

    void delete(String name, String path) throws IOException {
        Files.deleteIfExists(home.resolve(name).resolve(path));
        sources.get(name).remove(path);
    }

    void empty(String name) throws IOException {
        for (String path : List.copyOf(sources.get(name).keySet())) {
            delete(name, path);
        }
    }

    void leaveDownload(String name) throws IOException {
        Folders.write(home.resolve(name).resolve(".mesh-get-0a/content/private"), "private");
    }

    private Optional<OwnedZone> zone(String name) {
        return node.roles.owned().named(new Petname(name));
    }

    private Told told(OwnedZone zone) {
        String link = ZoneLink.to(zone.address()).secretText();
        return links.stream().filter(it -> it.link.equals(link)).findFirst().orElseGet(() -> {
            links.add(new Told(link));
            return links.getLast();
        });
    }

    private Map<String, String> withoutExcluded(String name, Map<String, String> files) {
        Map<String, String> rest = new TreeMap<>(files);
        rest.keySet().removeIf(path -> excluded.contains(name + "/" + path));
        return rest;
    }

    void share(Step step) throws IOException {
        String name = step.name();
        List<String> excludes = step.kind() == Step.Kind.EXCLUDE ? List.of(step.file()) : List.of();
        ShareAttempt attempt = new ShareAttempt().overwriting(step.kind() == Step.Kind.OVERWRITE);
        boolean force = step.kind() == Step.Kind.FORCE;
        boolean killed = false;
        node.beforeRequest = request -> {
            if (step.kind() == Step.Kind.CANCEL && request instanceof ZoneRequest.Keep) {
                attempt.cancel();
            }
        };
        try {
            upload(name, excludes, force, attempt);
        } catch (VirtualNode.Killed e) {
            killed = true;
            node.restart();
        }
        excludes.forEach(path -> excluded.add(name + "/" + path));
        if (zone(name).isEmpty()) {
            return;
        }
        Told told = told(zone(name).get());
        Map<String, String> files = withoutExcluded(name, sources.get(name));
        boolean wasPossible = told.possible.contains(files);
        told.behind &= step.kind() != Step.Kind.OVERWRITE;
        if (force || !files.isEmpty() || told.possible.isEmpty() || told.intended.contains(files)) {
            told.tried(files);
        }
        if (step.kind() == Step.Kind.CANCEL && attempt.cancel() == ShareAttempt.Outcome.CANCELLED) {
            if (!wasPossible && node.status(told.link).warnings().isEmpty()) {
                told.possible.remove(files);
            }
        } else if (!killed) {
            report(told, files);
        }
    }

    /** As the command does it, but without HTTP, tar and the secret scan, which waits in real time for files to settle. */
    private void upload(String name, List<String> excludes, boolean force, ShareAttempt attempt) throws IOException {
        Path folder = home.resolve(name);
        ZoneSource known = node.roles.owned().sourceOf(name);
        ShareSource source = new ShareSource(List.of(folder), excludes, true)
                .after(new SourceJson(known.paths(), known.excludes(), known.noTimes()), false);
        SortedMap<String, ZoneEntry> entries = new TreeMap<>(ZoneEntry.PATH_ORDER);
        FolderSelection.of(source.paths().getFirst(), source.excludes(), false)
                .files()
                .forEach((path, file) -> {
                    entries.put(path, new ZoneEntry(path, ZoneEntry.Kind.FILE, file.bytes()));
                    Stream.iterate(Path.of(path).getParent(), Objects::nonNull, Path::getParent)
                            .map(Path::toString)
                            .forEach(it -> entries.put(it, new ZoneEntry(it, ZoneEntry.Kind.FOLDER, 0)));
                });
        node.roles
                .owner()
                .share(
                        new ShareRequest(
                                Optional.of(new Petname(name)),
                                Optional.empty(),
                                Optional.empty(),
                                false,
                                false,
                                force),
                        "",
                        sink -> {
                            for (ZoneEntry entry : entries.values()) {
                                sink.add(
                                        entry,
                                        new ByteArrayInputStream(
                                                entry.bytes() == 0
                                                        ? new byte[0]
                                                        : Files.readAllBytes(folder.resolve(entry.path()))));
                            }
                        },
                        attempt.from(new ZoneSource(source.toJson().paths(), source.excludes(), true)));
    }

    private void report(Told told, Map<String, String> files) {
        if (node.status(told.link).state() == ZoneStatus.State.MIRRORED) {
            told.mirrored(files, node.owned(told.link).head().expiresAtMillis());
        }
    }

    void withdraw(String name) {
        zone(name).ifPresent(zone -> {
            node.roles.owner().withdraw(zone);
            Told told = told(zone);
            told.unpromised();
            told.withdrawn |= node.status(told.link).warnings().isEmpty();
        });
    }

    void label(String name) {
        zone(name).filter(it -> !it.head().isWithdrawn()).ifPresent(it -> node.setLabel(name, "self", told(it).link));
    }

    void undo(String name, int back) {
        zone(name)
                .ifPresent(zone -> node.roles.owned().history().of(zone.hash()).stream()
                        .skip(back)
                        .findFirst()
                        .ifPresent(version -> {
                            node.roles.owner().restore(zone, version.number().toString(), false);
                            Told told = told(zone);
                            List.copyOf(told.intended).forEach(it -> told.tried(withoutExcluded(name, it)));
                        }));
    }

    void rotate(String name, ZoneRecovery.Choice choice) {
        zone(name).ifPresent(zone -> {
            node.rotate(node.roles.owned().root(zone.hash()), name, choice);
            Told told = told(zone);
            told.behind = false;
            if (choice == ZoneRecovery.Choice.OVERWRITE) {
                told.unpromised();
            }
        });
    }

    void recover() {
        node.roles.owner().recovery().fetchKeys();
        for (String name : List.of("x", "y")) {
            zone(name).ifPresent(zone -> {
                node.roles.owner().recovery().adopt(zone);
                told(zone).behind = false;
            });
        }
    }

    void backUp() throws IOException {
        Folders.replace(home.resolve("backup"), node.folder());
        backup = Optional.of(new Saved(
                Set.copyOf(excluded),
                links.stream().collect(Collectors.toMap(it -> it, it -> Set.copyOf(it.intended)))));
    }

    /** @param keysOnly as from an identity export */
    void restore(boolean keysOnly) throws IOException {
        if (backup.isPresent()) {
            Folders.replace(node.folder(), home.resolve("backup"));
            if (keysOnly) {
                FileSystemUtils.deleteRecursively(node.folder().resolve("zones"));
            }
            node.restart();
            excluded.clear();
            excluded.addAll(backup.get().excluded());
            links.forEach(it -> it.behind = it.availableUntilMillis > 0
                    && Collections.disjoint(it.possible, backup.get().known().getOrDefault(it, Set.of())));
        }
    }
}
