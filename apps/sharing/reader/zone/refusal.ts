/** Why something cannot be read. It has only a code, such as those of docs/spec/zones.md, so it never holds a key or a name. */
export class Refusal extends Error {
  constructor(readonly code: string) {
    super(code);
  }
}

export function check(valid: unknown, code: string): asserts valid {
  if (!valid) throw new Refusal(code);
}
