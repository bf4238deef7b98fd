/* Answers each request as a CGI script does: headers, an empty line, the body. Standard error goes to mesh capsule logs. */
#include <stdio.h>
#include <stdlib.h>

extern char **environ;

int main(void) {
  fprintf(stderr, "%s %s\n", getenv("REQUEST_METHOD"), getenv("PATH_INFO"));
  printf("Content-Type: text/plain; charset=utf-8\n\nThis capsule was told:\n");
  for (char **each = environ; *each; each++) puts(*each);
  for (int c; (c = getchar()) != EOF;) putchar(c);
  return 0;
}
