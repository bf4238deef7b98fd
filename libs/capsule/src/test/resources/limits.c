/* Goes to the limit of the file system that its argument names. */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <wasi/api.h>

static int create(const char *path) { return open(path, O_WRONLY | O_CREAT, 0600); }

static void fill(int file) {
  static char mebibyte[1 << 20];
  int count = 0;
  while (write(file, mebibyte, sizeof mebibyte) > 0) count++;
  printf("%d MiB, errno %d; ", count, errno);
}

static void space(void) {
  int first = create("/tmp/a"), second = create("/tmp/b");
  fill(first);
  unlink("/tmp/a");
  fill(second);
  close(first);
  fill(second);
}

static void entries(void) {
  char name[32];
  int count = -1;
  do sprintf(name, "/tmp/%d", ++count);
  while (mkdir(name, 0700) == 0);
  printf("%d made, errno %d; ", count, errno);
  DIR *folder = opendir("/tmp");
  count = 0;
  for (struct dirent *each; (each = readdir(folder)); count++) unlinkat(dirfd(folder), each->d_name, AT_REMOVEDIR);
  printf("%d listed, rmdir %d", count, rmdir("/tmp"));
}

static void descriptors(void) {
  int last = 0;
  for (int next; (next = create("/tmp/a")) >= 0;) last = next;
  printf("%d, errno %d", last, errno);
}

static void paths(void) {
  __wasi_fd_t opened;
  create("/a");
  symlink("../a", "/up");
  for (const char **path = (const char *[]){"a", "a/", "../a", "/a", "up", 0}; *path; path++)
    printf("%s: %d; ", *path, __wasi_path_open(3, __WASI_LOOKUPFLAGS_SYMLINK_FOLLOW, *path, 0, 0, 0, 0, &opened));
}

static void depth(void) {
  for (int i = 0; i < 9000; i++) mkdir("/next", 0700), rename("/out", "/next/d"), rename("/next", "/out");
}

int main(int count, char **arguments) {
  const char *limit = arguments[1];
  if (!strcmp(limit, "space")) space();
  if (!strcmp(limit, "entries")) entries();
  if (!strcmp(limit, "descriptors")) descriptors();
  if (!strcmp(limit, "depth")) depth();
  if (!strcmp(limit, "paths")) paths();
  if (!strcmp(limit, "sparse")) printf("errno %d", pwrite(create("/tmp/a"), "x", 1, 1LL << 40) < 0 ? errno : 0);
  if (!strcmp(limit, "links")) ftruncate(create("/out/a"), 9 << 20), link("/out/a", "/out/b");
  if (!strcmp(limit, "name")) create("/out/..\\a");
  if (!strcmp(limit, "kinds")) create("/out/file"), mkdir("/out/folder", 0700), symlink("file", "/out/link"), create("/tmp/a");
}
