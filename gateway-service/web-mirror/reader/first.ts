import { headUrl, stages } from './stages';
import { parseLink } from './zone/link';

const TIMEOUT_MILLIS = 10_000;

try {
  const url = headUrl(parseLink(location.hash).zone);
  const response = fetch(url, { cache: 'no-store', redirect: 'error', signal: AbortSignal.timeout(TIMEOUT_MILLIS) });
  stages.head = { url, bytes: response.then(it => it.ok ? it.arrayBuffer() : undefined).catch(() => undefined) };
} catch {
  // The main script says what is wrong with the link.
}
