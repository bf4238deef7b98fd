import org.nonos.mesh.admin.peer.PeerApi;

/** Makes a call with a JSON body, which needs the client and Jackson. */
class Foreign {
    public static void main(String[] args) {
        System.exit(PeerApi.accept("invitation").target().equals("invitations/accept") ? 0 : 1);
    }
}
