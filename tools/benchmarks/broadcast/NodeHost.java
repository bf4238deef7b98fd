import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import org.nonos.mesh.node.NodeApplication;

/**
 * Runs many whole nodes in one JVM, where they share loaded classes and compiled code. Each line of the standard input holds the
 * arguments of one node, separated by tabs. All nodes end when that input ends.
 */
public final class NodeHost {

    private NodeHost() {}

    public static void main(String[] args) throws IOException {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            NodeApplication.main(line.split("\t"));
        }
        Runtime.getRuntime().halt(0);
    }
}
