import { equal, match } from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { CapsuleApi, Configuration, EventApi, ProblemFromJSON } from './client';

const node = (number: number) => new Configuration({
  basePath: readFileSync(`${number}/gateway/admin-url`, 'utf8').trim().slice(0, -1),
  accessToken: readFileSync(`${number}/gateway/admin-token`, 'utf8'),
});

async function main() {
  const fetcher = new CapsuleApi(node(2));
  const events = (await new EventApi(node(2)).followEventsRaw({})).raw.body!.pipeThrough(new TextDecoderStream()).getReader();
  const published = await new CapsuleApi(node(1)).publishCapsule({ name: 'greeting', version: '1', body: new Blob(['Grüße']) });
  const id = published.capsule.capsuleId;
  while ((await fetcher.listCapsules()).total === 0) await setTimeout(200);
  await fetcher.fetchCapsule({ id });
  for (let heard = ''; !heard.includes('transfer-done');) heard += (await events.read()).value;
  await events.cancel();
  equal(await (await fetcher.readContent({ id })).text(), 'Grüße');
  const refusal = await fetcher.showCapsule({ id: 'none' }).catch(error => error.response.json());
  match(ProblemFromJSON(refusal).type, /^urn:.*:bad-id$/);
  console.log('all held');
}

main();
