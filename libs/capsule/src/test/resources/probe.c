/* Reports what it can find out about the machine that runs it. Its argument is a file that is there. */
#include <dirent.h>
#include <stdio.h>
#include <time.h>
#include <unistd.h>
#include <wasi/api.h>

extern char **environ;

static void show(const char *what, const char *path, const char *mode) {
  char line[80] = "nothing";
  FILE *file = fopen(path, mode);
  if (file && !(fseek(file, 1, SEEK_SET) == 0 && fgets(line, sizeof line, file))) sprintf(line, "opened");
  printf("%s: %s\n", what, line);
}

int main(int count, char **arguments) {
  char above[400];
  unsigned random;
  snprintf(above, sizeof above, "sub/../../../..%s", arguments[1]);
  show("own", "sub/../sub/note", "r");
  show("node's", arguments[1], "r");
  show("above", above, "r");
  show("to write", "sub/note", "a");
  DIR *top = opendir("/");
  for (struct dirent *each; top && (each = readdir(top));) printf("sees: %s\n", each->d_name);
  sleep(3600);
  getentropy(&random, sizeof random);
  printf("environment: %s\ntime: %ld\nrandom: %08x\n", *environ ? *environ : "nothing", (long)time(0), random);
  printf("socket: %d\n", __wasi_sock_shutdown(3, 1));
  return 7;
}
