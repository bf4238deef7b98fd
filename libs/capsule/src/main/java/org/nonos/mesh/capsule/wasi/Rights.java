package org.nonos.mesh.capsule.wasi;

/** The rights of a descriptor in WASI preview 1. */
final class Rights {
    static final long NONE = 0;
    static final long DATASYNC = 1;
    static final long READ = 1 << 1;
    static final long SEEK = 1 << 2;
    static final long SET_FLAGS = 1 << 3;
    static final long SYNC = 1 << 4;
    static final long TELL = 1 << 5;
    static final long WRITE = 1 << 6;
    static final long ADVISE = 1 << 7;
    static final long ALLOCATE = 1 << 8;
    static final long CREATE_DIRECTORY = 1 << 9;
    static final long CREATE_FILE = 1 << 10;
    static final long LINK_SOURCE = 1 << 11;
    static final long LINK_TARGET = 1 << 12;
    static final long OPEN = 1 << 13;
    static final long READDIR = 1 << 14;
    static final long READLINK = 1 << 15;
    static final long RENAME_SOURCE = 1 << 16;
    static final long RENAME_TARGET = 1 << 17;
    static final long PATH_STAT = 1 << 18;
    static final long PATH_SET_SIZE = 1 << 19;
    static final long PATH_SET_TIMES = 1 << 20;
    static final long STAT = 1 << 21;
    static final long SET_SIZE = 1 << 22;
    static final long SET_TIMES = 1 << 23;
    static final long SYMLINK = 1 << 24;
    static final long REMOVE_DIRECTORY = 1 << 25;
    static final long UNLINK = 1 << 26;
    static final long POLL = 1 << 27;

    static final long ALL = 2 * POLL - 1;
    static final long WRITING = WRITE | ALLOCATE | SET_SIZE;
    static final long OF_FILE =
            READ | WRITING | SEEK | TELL | ADVISE | POLL | DATASYNC | SYNC | SET_FLAGS | STAT | SET_TIMES;
    static final long OF_DIRECTORY = ALL & ~(READ | WRITING | SEEK | TELL | ADVISE | POLL);

    private Rights() {}
}
