package org.nonos.mesh.platform;

/** Tells users which setting of their system keeps a background program from the network or from their files. */
public final class SystemPermissions {
    public static final String MAC_NETWORK =
            "To find nearby nodes, allow java under System Settings > Privacy & Security > Local Network.";
    public static final String MAC_FILES = "To use Documents, Desktop or Downloads, allow java under"
            + " System Settings > Privacy & Security > Files & Folders, or Full Disk Access.";
    public static final String WINDOWS_FIREWALL = "Other nodes reach this one only if an administrator allows Java,"
            + " or TCP port 40511 and UDP port 40512, in Windows Firewall.";

    private SystemPermissions() {}

    /** Returns the remedy for a system that refuses to send multicast datagrams. */
    public static String multicastRemedy() {
        return OperatingSystem.current() == OperatingSystem.MACOS
                ? MAC_NETWORK
                : "Allow multicast in this machine's firewall or VPN, or join a node with an invitation.";
    }

    /** Returns what to append to the error EPERM, with which macOS protects private folders. It is empty on other systems. */
    public static String fileHint() {
        return OperatingSystem.current() == OperatingSystem.MACOS ? " (" + MAC_FILES + ")" : "";
    }
}
