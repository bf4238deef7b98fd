// The service worker turns what a page decrypts into a response, for downloads and players. It has no key and no state,
// so the browser may stop it between two responses. save/streams.ts is the other end.
declare const self: ServiceWorkerGlobalScope;
export {};

const ANSWER_MILLIS = 10_000;
const WATCH_MILLIS = 1_000;
const STREAMS = new URL('stream/', self.location.href).href;

self.addEventListener('install', () => self.skipWaiting());

// A page's messages also keep the worker running.
self.addEventListener('message', event => event.waitUntil(self.clients.claim()));

self.addEventListener('fetch', event => {
  if (event.request.url.startsWith(STREAMS)) event.respondWith(respond(event).catch(() => Response.error()));
});

const nextMessage = (port: MessagePort) => new Promise<MessageEvent>(resolve => { port.onmessage = resolve; });

/** Only the page that made the URL answers. */
async function respond(event: FetchEvent) {
  const answers = (await self.clients.matchAll()).map(async page => {
    const { port1: port, port2 } = new MessageChannel();
    page.postMessage({ url: event.request.url, range: event.request.headers.get('Range') }, [port2]);
    const init: ResponseInit = (await nextMessage(port)).data;
    return new Response(bodyFrom(page, port), init);
  });
  return Promise.race([...answers, new Promise<never>((_, reject) => setTimeout(reject, ANSWER_MILLIS))]);
}

/** Only the page's word ends the body; if the page fails or is closed, the response fails. */
function bodyFrom(page: Client, port: MessagePort) {
  let watch: number;
  function stop() {
    clearInterval(watch);
    port.postMessage('stop');
    port.onmessage = null;
  }
  return new ReadableStream({
    start(body) {
      function fail() {
        stop();
        body.error(new TypeError('the content is incomplete'));
      }
      watch = setInterval(async () => await self.clients.get(page.id) ? port.postMessage('alive') : fail(), WATCH_MILLIS);
      port.onmessage = ({ data }) => {
        if (data instanceof Uint8Array) return body.enqueue(data);
        if (data !== 'end') return fail();
        stop();
        body.close();
      };
    },
    pull: () => port.postMessage('pull'),
    cancel: stop,
  }, { highWaterMark: 0 });
}
