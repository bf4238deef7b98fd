/* Writes the files that its arguments name to /out/upper.txt, in capitals and below the line $TITLE. */
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>

int main(int count, char **arguments) {
  FILE *out = fopen("/out/upper.txt", "w");
  if (getenv("TITLE")) fprintf(out, "%s\n", getenv("TITLE"));
  for (int i = 1; i < count; i++) {
    FILE *in = fopen(arguments[i], "r");
    if (!in) {
      fprintf(stderr, "%s: cannot read %s\n", arguments[0], arguments[i]);
      return 1;
    }
    for (int letter; (letter = getc(in)) != EOF;) putc(toupper(letter), out);
    fclose(in);
  }
  return fclose(out) != 0;
}
