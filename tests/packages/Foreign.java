import java.util.HexFormat;
import org.nonos.mesh.onion.relay.RelayCryptography;
import org.nonos.mesh.proof.bls.G1Point;

/** Reaches the native library of one, and the JDK's GHASH through the other. */
class Foreign {
    public static void main(String[] args) {
        String generator = HexFormat.of().formatHex(G1Point.generator().encode());
        System.exit(generator.startsWith("97f1d3a7") && RelayCryptography.isAccelerated() ? 0 : 1);
    }
}
