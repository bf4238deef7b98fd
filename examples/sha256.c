/* Prints SHA-256 (FIPS 180-4) of so many MiB of zeros: work for benchmarks. Link with -lm. */
#include <math.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

static uint32_t constants[64], state[8];

static uint32_t turn(uint32_t x, int n) { return x >> n | x << (32 - n); }

static uint32_t fraction(double x) { return (x - floor(x)) * 4294967296.0; }

/* Both tables are the fractions of roots of the first primes. */
static void begin(void) {
  for (int found = 0, n = 2; found < 64; n++) {
    int divisor = 2;
    while (n % divisor) divisor++;
    if (divisor < n) continue;
    if (found < 8) state[found] = fraction(sqrt(n));
    constants[found++] = fraction(cbrt(n));
  }
}

static void absorb(uint32_t w[64]) {
  for (int t = 16; t < 64; t++) {
    uint32_t near = w[t - 2], far = w[t - 15];
    w[t] = (turn(near, 17) ^ turn(near, 19) ^ near >> 10) + w[t - 7] + (turn(far, 7) ^ turn(far, 18) ^ far >> 3) + w[t - 16];
  }
  uint32_t a = state[0], b = state[1], c = state[2], d = state[3], e = state[4], f = state[5], g = state[6], h = state[7];
  for (int t = 0; t < 64; t++) {
    uint32_t one = h + (turn(e, 6) ^ turn(e, 11) ^ turn(e, 25)) + ((e & f) ^ (~e & g)) + constants[t] + w[t];
    uint32_t two = (turn(a, 2) ^ turn(a, 13) ^ turn(a, 22)) + ((a & b) ^ (a & c) ^ (b & c));
    h = g, g = f, f = e, e = d + one, d = c, c = b, b = a, a = one + two;
  }
  state[0] += a, state[1] += b, state[2] += c, state[3] += d, state[4] += e, state[5] += f, state[6] += g, state[7] += h;
}

int main(int count, char **arguments) {
  uint64_t bits = (uint64_t)(count > 1 ? atoi(arguments[1]) : 0) << 23;
  uint32_t block[64] = {0};
  begin();
  for (uint64_t done = 0; done < bits; done += 512) absorb(block);
  block[0] = 1u << 31, block[14] = bits >> 32, block[15] = bits;
  absorb(block);
  for (int i = 0; i < 8; i++) printf("%08x", state[i]);
  return puts("") < 0;
}
