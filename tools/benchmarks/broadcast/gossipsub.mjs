// Prints how many signed messages of 1 kB a second reach all five nodes of gossipsub on loopback, once for each round.
// Usage: node gossipsub.mjs ROUNDS SECONDS. Each node has a thread, and one of them publishes.

import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';

const NODES = 5;
const IN_FLIGHT = 64;
const TOPIC = 'benchmark';

/**
 * The linter does not install these libraries, so it must not look for their types.
 * @type {(name: string) => Promise<any>}
 */
const load = name => import(name);

/** @param {Int32Array} received has each node's number of messages, and the publisher's is unused */
const everywhere = received => Math.min(...received.slice(1));

/** @param {{number: number, earlier: string[], received: Int32Array}} place */
async function runNode({ number, earlier, received }) {
  const node = await (await load('libp2p')).createLibp2p({
    addresses: { listen: ['/ip4/127.0.0.1/tcp/0'] },
    transports: [(await load('@libp2p/tcp')).tcp()],
    connectionEncrypters: [(await load('@libp2p/noise')).noise()],
    streamMuxers: [(await load('@libp2p/yamux')).yamux()],
    // Its pings would time out under load.
    connectionMonitor: { enabled: false },
    services: {
      identify: (await load('@libp2p/identify')).identify(),
      // The default score punishes nodes that share an address.
      pubsub: (await load('@libp2p/gossipsub')).gossipsub({ scoreParams: { IPColocationFactorWeight: 0 } }),
    },
  });
  const { pubsub } = node.services;
  pubsub.addEventListener('message', () => Atomics.add(received, number, 1));
  pubsub.subscribe(TOPIC);
  for (const address of earlier) await node.dial((await load('@multiformats/multiaddr')).multiaddr(address));
  parentPort?.postMessage(node.getMultiaddrs()[0].toString());
  if (number > 0) return;
  while (pubsub.getMeshPeers(TOPIC).length < NODES - 1) await sleep(100);
  for (let sent = 0; ; sent++) {
    while (sent - everywhere(received) >= IN_FLIGHT) await sleep(1);
    await pubsub.publish(TOPIC, Buffer.alloc(1000, `${sent} `));
  }
}

async function measure() {
  const [rounds, seconds] = process.argv.slice(2).map(Number);
  const received = new Int32Array(new SharedArrayBuffer(4 * NODES));
  /** @type {string[]} */
  const earlier = [];
  for (let number = 0; number < NODES; number++) {
    const [address] = await once(new Worker(new URL(import.meta.url), { workerData: { number, earlier, received } }), 'message');
    earlier.push(address);
  }
  await sleep(1000 * seconds);
  for (let round = 0; round < rounds; round++) {
    const [before, began] = [everywhere(received), performance.now()];
    await sleep(1000 * seconds);
    console.log(1000 * (everywhere(received) - before) / (performance.now() - began));
  }
  process.exit(0);
}

await (isMainThread ? measure() : runNode(workerData));
