package org.nonos.mesh.ctl.option;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.NoContent;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.PagedList;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.publish.NodeSecrets;
import org.nonos.mesh.ctl.run.NodeFolder;
import org.nonos.mesh.ctl.run.NodeSetup;
import org.nonos.mesh.ctl.run.NodeUse;
import org.nonos.mesh.ctl.run.OnDemandNode;
import org.nonos.mesh.ctl.run.OwnNode;
import org.nonos.mesh.ctl.view.NodeNames;
import org.nonos.mesh.ctl.view.Table;
import org.nonos.mesh.ctl.view.Terminal;
import org.nonos.mesh.platform.login.SystemService;
import org.nonos.mesh.protocol.secret.KnownSecrets;
import org.nonos.mesh.protocol.text.SavedText;
import org.nonos.mesh.protocol.text.TypedText;
import picocli.CommandLine.Option;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/** What every command that talks to a node shares. */
public final class NodeOptions {

    /** This environment variable holds the token for {@code --url}, unless {@code --token-file} is given. */
    public static final String TOKEN_VARIABLE = "MESH_TOKEN";

    /** Jackson is loaded on first use, so that it does not delay the start of a node. */
    private static final class Pretty {
        static final ObjectMapper MAPPER =
                JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();
    }

    @Option(
            names = "--data",
            paramLabel = "DIR",
            defaultValue = NodeFolder.USUAL,
            description = "The node's data folder, which holds its admin token (default: ${DEFAULT-VALUE}).")
    public Path data = Path.of(".");

    @Option(
            names = "--url",
            paramLabel = "URL",
            defaultValue = "",
            description = "The address of the node's admin API (default: the address recorded in the data folder).")
    public String url = "";

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "With --url, the file that contains a token of a node on another machine or in a"
                    + " container. Without this option, the token is taken from " + TOKEN_VARIABLE + " if that is set.")
    @Nullable
    public Path tokenFile;

    @Option(names = "--json", description = "Print the node's answer as JSON.")
    public boolean json;

    /** Read once, since the file may be a pipe. */
    private @Nullable String givenToken;

    public KnownSecrets secrets() {
        return NodeSecrets.of(NodeSetup.of(data).isSystem() ? SystemService.SETTINGS : data, suppliedToken());
    }

    public NodeClient connect() {
        return suppliedToken()
                .map(token -> new NodeClient(url.isEmpty() ? NodeClient.DEFAULT_URL : url, token))
                .orElseGet(() -> NodeClient.ofDataFolder(NodeSetup.of(data).data(), url));
    }

    private Optional<String> suppliedToken() {
        if (tokenFile != null) {
            return Optional.of(token(tokenFile));
        }
        Optional<String> token = Optional.ofNullable(url.isEmpty() ? null : System.getenv(TOKEN_VARIABLE))
                .map(TypedText::word);
        // CI systems turn a missing secret into an empty variable, which must not select the admin token instead.
        if (token.filter(it -> !it.matches("[!-~]+")).isPresent()) {
            throw new CtlFailure(
                    ExitCode.DENIED,
                    TOKEN_VARIABLE
                            + " is set but holds no token; set it to what mesh rollout token create has printed");
        }
        return token;
    }

    public OwnNode own() {
        NodeSetup setup = NodeSetup.of(data);
        return new OwnNode(setup.data(), isElsewhere() || setup.isSystem(), this::connect);
    }

    /** Returns whether the node was named by an address or a token, so that this machine's jobs are not that node's. */
    public boolean isElsewhere() {
        return !url.isEmpty() || tokenFile != null;
    }

    /** Lets root manage the jobs that use the package's node, unless root runs a node of its own or has named another. */
    public void preferSystemJobs() {
        if (!isElsewhere() && SystemService.isUsableAsRoot()) {
            data = NodeSetup.ofService(data).data();
        }
    }

    public boolean hasSystemJobs() {
        return data.equals(SystemService.JOBS_DATA);
    }

    /** A command's work with its node. */
    @FunctionalInterface
    public interface Work {
        int run(OnDemandNode running) throws IOException, InterruptedException;
    }

    /** Starts the node of the data folder for this work if it does not run. */
    public int withNode(Work work) {
        return withStartingNode(NodeUse.TRANSFER, running -> {
            running.awaitReady();
            return work.run(running);
        });
    }

    /** The work begins while the node starts; see {@link OnDemandNode#begin}. */
    public int withStartingNode(NodeUse use, Work work) {
        try (OnDemandNode running = OnDemandNode.begin(own(), use)) {
            return work.run(running);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CtlFailure(ExitCode.FAILED, "interrupted");
        }
    }

    /** Likewise, for calls that need no other node and can only succeed or throw. */
    public int withClient(Consumer<NodeClient> work) {
        return withStartingNode(NodeUse.BRIEF, running -> {
            try (NodeClient client = running.connect()) {
                work.accept(client);
            }
            return ExitCode.OK;
        });
    }

    public boolean showsBars() {
        return isReadByPerson();
    }

    /** Returns false if the output is JSON, or goes to a pipe or a file. */
    public boolean isReadByPerson() {
        return Terminal.isInteractive() && !json;
    }

    private String token(Path file) {
        if (givenToken == null) {
            givenToken = readToken(file);
        }
        return givenToken;
    }

    private static String readToken(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            String text = SavedText.read(
                    in.readNBytes(4_096),
                    why -> new CtlFailure(ExitCode.DENIED, file + " holds no token, because it " + why));
            return Optional.of(TypedText.word(text))
                    .filter(it -> it.matches("[!-~]+"))
                    .orElseThrow(() -> new CtlFailure(
                            ExitCode.DENIED,
                            file + " holds no token; copy the node's gateway/admin-token file into it"));
        } catch (IOException e) {
            throw FileTrouble.reading(file, e);
        }
    }

    /** For a command that makes one call and shows its answer. */
    public <T> int ask(Call<T> call, Consumer<T> view) {
        try (NodeClient client = connect()) {
            show(System.out, client.exchange(call), view);
        }
        return ExitCode.OK;
    }

    /** Makes one call, and gives the view both the answer and the names that the operator has given to nodes. */
    public <T> int askWithNames(Call<T> call, BiConsumer<T, NodeNames> view) {
        try (NodeClient client = connect()) {
            show(System.out, client.exchange(call), it -> view.accept(it, new NodeNames(client)));
        }
        return ExitCode.OK;
    }

    /** Makes a change to the node that the user has given by its address, its name or the beginning of its address. */
    public int changeNode(String done, String typed, Function<String, Call<NoContent>> call) {
        try (NodeClient client = connect()) {
            show(
                    System.out,
                    client.exchange(call.apply(new NodeNames(client).address(typed))),
                    _ -> System.out.println(done));
        }
        return ExitCode.OK;
    }

    /** For a change that has no answer of its own. */
    public int change(String done, Call<NoContent> call) {
        return ask(call, _ -> System.out.println(done));
    }

    /** Prints the answer as JSON when asked to, else as the view does. */
    public <T> void show(PrintStream out, Answer<T> answer, Consumer<T> view) {
        show(out, answer.json(), () -> view.accept(answer.value()));
    }

    /** The same for JSON that the command has composed. */
    public void show(PrintStream out, JsonNode answer, Runnable view) {
        if (json) {
            out.println(Pretty.MAPPER.writeValueAsString(answer));
        } else {
            view.run();
        }
    }

    /** Every item of a list, however many pages it has: a row of the table each, or as JSON one long page. */
    public <T> void showAll(
            PrintStream out, NodeClient client, PagedList<T> list, Table table, Function<T, String[]> row) {
        showAll(out, client, list, table, row, "");
    }

    /** @param none what to say instead of an empty table */
    public <T> void showAll(
            PrintStream out,
            NodeClient client,
            PagedList<T> list,
            Table table,
            Function<T, String[]> row,
            String none) {
        if (json) {
            printAll(out, list.pages(client::exchange));
            return;
        }
        // A reader such as head may have closed the pipe, and then the other pages are not needed.
        client.list(list)
                .takeWhile(_ -> !out.checkError())
                .forEach(item -> table.row(row.apply(item)).printIfLong(out));
        if (table.isEmpty() && !none.isEmpty()) {
            out.println(none);
        } else {
            table.print(out, "");
        }
    }

    /** Shows the first items of a list, as a table or as one page of JSON. */
    public <T> void showFirst(
            PrintStream out, NodeClient client, PagedList<T> list, int count, Table table, Function<T, String[]> row) {
        ArrayNode items = Pretty.MAPPER.createArrayNode();
        Answer<Page<T>> page;
        String cursor = "";
        int left = count;
        do {
            page = client.exchange(list.page(Math.min(left, PagedList.MAX_LIMIT), cursor));
            if (json) {
                page.json().path("items").forEach(items::add);
            } else {
                page.value().items().forEach(item -> table.row(row.apply(item)).printIfLong(out));
            }
            left -= page.value().items().size();
            cursor = page.value().nextCursor();
        } while (left > 0 && cursor != null);
        show(out, page.json().asObject().deepCopy().set("items", items), () -> table.print(out, ""));
    }

    /** Page by page, since a hundred thousand receipts need more memory than this process should take. */
    private static void printAll(PrintStream out, Iterator<? extends Answer<?>> pages) {
        JsonNode page = pages.next().json();
        if (!pages.hasNext()) {
            out.println(Pretty.MAPPER.writeValueAsString(page));
            return;
        }
        try (JsonGenerator json = Pretty.MAPPER
                .writer()
                .without(StreamWriteFeature.AUTO_CLOSE_TARGET)
                .createGenerator(out)) {
            json.writeStartObject();
            json.writeName("items");
            json.writeStartArray();
            while (true) {
                page.path("items").forEach(json::writeTree);
                if (!pages.hasNext() || out.checkError()) {
                    break;
                }
                page = pages.next().json();
            }
            json.writeEndArray();
            page.properties().stream()
                    .filter(field -> !field.getKey().equals("items"))
                    .forEach(field -> {
                        json.writeName(field.getKey());
                        json.writeTree(field.getValue());
                    });
            json.writeEndObject();
        }
        out.println();
    }
}
