// Verifies each [key, inputs, proof] of cases.json. For each, it prints the verdict and the CPU time in milliseconds.
import { readFileSync, writeSync } from "node:fs";
import { createRequire } from "node:module";
import process from "node:process";

const snarkjs = createRequire(import.meta.url)("snarkjs");

for (const [key, inputs, proof] of JSON.parse(readFileSync("cases.json", "utf8"))) {
  const before = process.cpuUsage();
  const valid = await snarkjs.groth16.verify(key, inputs, proof);
  const spent = process.cpuUsage(before);
  writeSync(1, `${valid} ${(spent.user + spent.system) / 1000}\n`);
}

// The worker threads of snarkjs would keep the process alive.
process.exit(0);
