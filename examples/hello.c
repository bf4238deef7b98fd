/* Greets whoever is named, and counts the bytes of its input. */
#include <stdio.h>

int main(int count, char **arguments) {
  long bytes = 0;
  while (getchar() != EOF) bytes++;
  printf("hello, %s: %ld bytes of input\n", count > 1 ? arguments[1] : "mesh", bytes);
  return 0;
}
