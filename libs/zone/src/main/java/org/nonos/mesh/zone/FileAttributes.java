package org.nonos.mesh.zone;

/**
 * What a zone keeps of an entry besides its name, kind and content.
 *
 * @param modifiedSeconds since 1970; 0 if there is no time, which any time before then or after the year 9999 becomes
 */
public record FileAttributes(Access access, long modifiedSeconds) {

    /** Of every entry that was written without attributes. */
    public static final FileAttributes NONE = new FileAttributes(Access.EVERYONE, 0);

    static final long MAX_SECONDS = 253_402_300_799L;

    /** Who may read an entry. */
    public enum Access {
        EVERYONE,
        GROUP,
        OWNER
    }

    public FileAttributes {
        modifiedSeconds = modifiedSeconds < 0 || modifiedSeconds > MAX_SECONDS ? 0 : modifiedSeconds;
    }

    /** From a POSIX mode, of which only the read permissions count. */
    public static FileAttributes of(int mode, long modifiedSeconds) {
        Access restricted = (mode & 0040) == 0 ? Access.OWNER : Access.GROUP;
        return new FileAttributes((mode & 0004) == 0 ? restricted : Access.EVERYONE, modifiedSeconds);
    }

    /** The POSIX mode of such an entry in an archive. */
    public int mode(ZoneEntry.Kind kind) {
        return (kind == ZoneEntry.Kind.FILE ? 0644 : 0755)
                & switch (access) {
                    case EVERYONE -> 0777;
                    case GROUP -> 0770;
                    case OWNER -> 0700;
                };
    }
}
