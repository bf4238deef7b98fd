/* Prints the results of calls that every WASI should answer alike. It finds the file /given and the folders /empty and /tmp. */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>
#include <wasi/api.h>

#define SHOW(call) show(#call, (call))

static void show(const char *call, long result) { printf("%s: %ld\n", call, result < 0 ? -errno : result); }

static void dump(int file) {
  struct stat status;
  unsigned char bytes[32];
  fstat(file, &status);
  printf("%d bytes, %d links:", (int)status.st_size, (int)status.st_nlink);
  for (int i = 0, count = pread(file, bytes, sizeof bytes, 0); i < count; i++) printf(" %02x", bytes[i]);
  puts("");
}

static void content(void) {
  int file = open("/given", O_RDWR), reader = open("/given", O_RDONLY), appender = open("/given", O_WRONLY | O_APPEND);
  dump(file);
  SHOW(pwrite(file, "ab", 2, 9));
  SHOW(ftruncate(file, 10));
  SHOW(ftruncate(file, 12));
  SHOW(write(appender, "cd", 2));
  SHOW(write(reader, "x", 1) < 0);
  SHOW(lseek(file, -3, SEEK_END));
  SHOW(lseek(file, -99, SEEK_CUR));
  SHOW(lseek(file, 0, 7));
  SHOW(fsync(file));
  SHOW(link("/given", "/tmp/hard"));
  dump(reader);
  SHOW(unlink("/given"));
  SHOW(unlink("/tmp/hard"));
  SHOW(__wasi_fd_renumber(reader, appender));
  SHOW(close(reader));
  dump(appender);
}

static void names(void) {
  char target[8];
  struct stat status;
  SHOW(mkdir("/tmp/d", 0700));
  SHOW(mkdir("/tmp/d", 0700));
  SHOW(close(open("/tmp/d/a", O_WRONLY | O_CREAT | O_EXCL, 0600)));
  SHOW(open("/tmp/d/a", O_WRONLY | O_CREAT | O_EXCL, 0600));
  SHOW(open("/tmp/d/a/b", O_RDONLY));
  SHOW(open("/tmp/d", O_WRONLY));
  SHOW(rmdir("/tmp/d"));
  SHOW(rename("/tmp/d", "/tmp/d/below"));
  SHOW(rename("/tmp/d/a", "/empty"));
  SHOW(rename("/tmp/d", "/empty"));
  SHOW(symlink("a", "/empty/link"));
  SHOW(readlink("/empty/link", target, sizeof target) > 0 && target[0] == 'a');
  SHOW(readlink("/missing", target, sizeof target));
  SHOW(stat("/empty/link", &status) == 0 && S_ISREG(status.st_mode));
  SHOW(lstat("/empty/link", &status) == 0 && S_ISLNK(status.st_mode));
  SHOW(symlink("loop", "/loop"));
  SHOW(open("/loop", O_RDONLY));
  SHOW(utimensat(AT_FDCWD, "/empty/a", (struct timespec[]){{5}, {7}}, 0));
  SHOW(stat("/empty/a", &status) + status.st_mtime);
}

static void timers(void) {
  __wasi_subscription_t timers[] = {{1, {0, {{1, 10000000000}}}}, {2, {0, {{1, 1000000}}}}};
  __wasi_event_t events[2];
  __wasi_size_t fired;
  __wasi_timestamp_t now;
  SHOW(__wasi_poll_oneoff(timers, events, 2, &fired));
  SHOW(fired);
  SHOW(events[0].userdata);
  SHOW(__wasi_clock_time_get(99, 0, &now));
}

int main(void) {
  content();
  names();
  timers();
  SHOW(close(2));
  SHOW(write(2, "x", 1));
}
