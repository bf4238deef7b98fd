package org.nonos.mesh.ctl.migration;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.nonos.mesh.admin.zone.SourceJson;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.migration.Migration;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Release 0.3.0 stored neither the source of a job nor why it has ended. A watch gets its paths later, from its running node. */
record CompleteJobs() implements Migration<Path> {

    @Override
    public int format() {
        return 1;
    }

    @Override
    public void apply(Path jobs) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(jobs, "????????.json")) {
            for (Path file : files) {
                complete(file);
            }
        }
    }

    private static void complete(Path file) throws IOException {
        try {
            if (JsonMapper.shared().readTree(Files.readAllBytes(file)) instanceof ObjectNode job
                    && job.has("arguments")
                    && !(job.has("source") && job.has("ended"))) {
                job.putIfAbsent("source", JsonMapper.shared().valueToTree(SourceJson.NONE));
                job.putIfAbsent("ended", job.stringNode(""));
                DurableFiles.replace(file, JsonMapper.shared().writeValueAsBytes(job));
            }
        } catch (JacksonException _) {
            // The ordinary reader reports a damaged file.
        }
    }
}
