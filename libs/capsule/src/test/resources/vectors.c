/* Loops that clang turns into SIMD instructions. */
#include <stdio.h>

float floats[256];
short shorts[256];

int main(int count, char **arguments) {
  int sum = 0;
  for (int i = 0; i < 256; i++) floats[i] = i * 1.5f / count, shorts[i] = i * i * count;
  for (int i = 0; i < 256; i++) sum += (int)(floats[i] * floats[255 - i]) ^ shorts[i];
  printf("%d\n", sum);
}
