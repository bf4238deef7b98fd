// Makes members' secrets, the circuit of a group, and the inputs of a proof.
import { createHash, randomBytes } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import process from "node:process";

const ORDER = 21888242871839275222246405745257275088548364400416034343698204186575808495617n;

// MiMC needs enough rounds for 5 to the power of that number to exceed the field's size.
const ROUNDS = 110;

// The setup has room for 512 constraints. The id takes 330, and each member takes one.
const MAX_MEMBERS = 150;

/** @param {string | Buffer} data */
const sha256 = (data) => createHash("sha256").update(data).digest();

/** @param {Buffer} bytes */
const toNumber = (bytes) => BigInt(`0x${bytes.toString("hex")}`);

const constants = Array.from({ length: ROUNDS }, (_, round) => toNumber(sha256(`group-approval/${round}`)) % ORDER);

/** @param {string} file */
function readNumbers(file) {
  const words = readFileSync(file, "utf8").trim().split(/\s+/);
  if (!words.every((word) => /^\d+$/.test(word))) {
    throw new Error(`${file} must hold one decimal number on each line`);
  }
  return words;
}

/** @param {string} secretFile */
function newMember(secretFile) {
  const secret = toNumber(randomBytes(64)) % ORDER;
  writeFileSync(secretFile, `${secret}\n`, { flag: "wx", mode: 0o600 });
  const state = constants.reduce((before, constant) => (before + secret + constant) ** 5n % ORDER, 0n);
  return `${(state + secret) % ORDER}`;
}

/** @param {string} membersFile */
function circuit(membersFile) {
  const members = [...new Set(readNumbers(membersFile))];
  if (members.length > MAX_MEMBERS) {
    throw new Error(`a group can have at most ${MAX_MEMBERS} members`);
  }
  return `pragma circom 2.1.0;
include "approval.circom";
component main {public [fileHash]} = Approval(${members.length}, [${members}], ${ROUNDS}, [${constants}]);`;
}

/**
 * @param {string} secretFile
 * @param {string} file
 */
function inputs(secretFile, file) {
  const hash = sha256(readFileSync(file));
  const fileHash = [hash.subarray(0, 16), hash.subarray(16)].map((half) => `${toNumber(half)}`);
  return JSON.stringify({ secret: readNumbers(secretFile)[0], fileHash });
}

/** @type {Record<string, (...files: string[]) => string>} */
const verbs = { member: newMember, circuit, inputs };
const [verb, ...files] = process.argv.slice(2);
try {
  if (verbs[verb]?.length !== files.length) {
    throw new Error("usage: node group.js member SECRET | circuit MEMBERS | inputs SECRET FILE");
  }
  process.stdout.write(`${verbs[verb](...files)}\n`);
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : error}\n`);
  process.exitCode = 1;
}
