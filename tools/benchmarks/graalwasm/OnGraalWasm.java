import java.io.File;
import java.io.OutputStream;
import org.graalvm.polyglot.Context;
import org.graalvm.polyglot.Engine;
import org.graalvm.polyglot.Source;

/** Takes a module, its argument and a count of runs; prints the seconds of each, the engine's start with the first. */
public final class OnGraalWasm {
    public static void main(String[] args) throws Exception {
        long begun = System.nanoTime();
        Source module = Source.newBuilder("wasm", new File(args[0])).build();
        try (Engine engine = Engine.create()) {
            for (int left = Integer.parseInt(args[2]); left > 0; left--) {
                try (Context context = Context.newBuilder("wasm")
                        .engine(engine)
                        .option("wasm.Builtins", "wasi_snapshot_preview1")
                        .arguments("wasm", new String[] {"main", args[1]})
                        .out(OutputStream.nullOutputStream())
                        .build()) {
                    context.eval(module)
                            .newInstance()
                            .getMember("exports")
                            .getMember("_start")
                            .execute();
                }
                System.out.println((System.nanoTime() - begun) / 1e9);
                begun = System.nanoTime();
            }
        }
    }
}
