package org.nonos.mesh.platform.desktop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.platform.process.Programs;

/** An AppleScript application: macOS delivers a link as an Apple event, which a shell script cannot receive. */
record MacMenuEntry(Path home, Programs programs) implements MenuEntry {
    private static final String LSREGISTER =
            "/System/Library/Frameworks/CoreServices.framework/Frameworks/LaunchServices.framework/Support/lsregister";

    /** Terminal opens a .command file without the permission to be scripted. */
    private static final String SCRIPT = """
        on run
          runMesh("")
        end run
        on open location theLink
          runMesh(" -- " & quoted form of theLink)
        end open location
        on runMesh(theArguments)
          set theText to "#!/bin/sh" & linefeed & "rm -- \\"$0\\"; exec " & MESH & "desktop open" & theArguments
          do shell script "cd \\"$(mktemp -d)\\" && printf %s " & quoted form of theText & " >mesh.command && chmod 700 mesh.command && open -a Terminal mesh.command"
        end runMesh
        """;

    @Override
    public void install(List<String> mesh) throws IOException, InterruptedException {
        remove();
        Files.createDirectories(home.resolve("Applications"));
        String words = mesh.stream()
                .map(word -> "quoted form of \"" + word.replaceAll("[\"\\\\]", "\\\\$0") + "\" & space")
                .collect(Collectors.joining(" & "));
        String app = application().toString();
        String plist = app + "/Contents/Info.plist";
        programs.require("osacompile", "-o", app, "-e", SCRIPT.replace("MESH", words));
        programs.require("plutil", "-replace", "CFBundleIdentifier", "-string", "org.nonos.mesh.desktop", plist);
        programs.require(
                "plutil",
                "-replace",
                "CFBundleURLTypes",
                "-json",
                "[{\"CFBundleURLName\":\"Sovereign Mesh\",\"CFBundleURLSchemes\":[\"mesh\"]}]",
                plist);
        // The changes have broken its signature.
        programs.require("codesign", "--force", "--sign", "-", app);
        programs.require(LSREGISTER, "-f", app);
    }

    @Override
    public void remove() throws IOException, InterruptedException {
        if (Files.exists(application())) {
            programs.run(List.of(LSREGISTER, "-u", application().toString()));
            FileTrees.delete(application());
        }
    }

    private Path application() {
        return home.resolve("Applications/Sovereign Mesh.app");
    }
}
