import assert from 'node:assert/strict';
import { test } from 'node:test';
import { postQuantumHops } from '../../main/resources/static/operator/post-quantum-hops.js';

/** @type {(state: string, ...postQuantum: boolean[]) => Api.Path} */
const circuit = (state, ...postQuantum) => ({ state, path: ['guard', 'middle', 'last'], postQuantum });

test('a hop counts as post-quantum only if it is so in every built circuit of its path', () => {
  assert.equal(postQuantumHops([circuit('ready', true, true, true), circuit('building', true, false, false)]), 'all');
  assert.match(postQuantumHops([circuit('ready', true, true, true), circuit('ready', true, false, true)]), /^all but middle\S*$/);
  assert.equal(postQuantumHops([circuit('building', false, false, false)]), 'none');
});
