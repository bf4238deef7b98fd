import java.util.HexFormat;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.onion.relay.RelayCryptography;
import org.nonos.mesh.proof.bls.G1Point;

/** Reaches the native library of one library, the JDK's GHASH through another, and Jackson through the third. */
class Foreign {
    public static void main(String[] args) {
        String generator = HexFormat.of().formatHex(G1Point.generator().encode());
        boolean encodes = PeerApi.accept("invitation").target().equals("invitations/accept");
        System.exit(encodes && generator.startsWith("97f1d3a7") && RelayCryptography.isAccelerated() ? 0 : 1);
    }
}
