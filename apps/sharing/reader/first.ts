import { headUrl, stages } from './stages';
import { parseLink } from './zone/link';

const TIMEOUT_MILLIS = 10_000;

/** Some chat programs escape the # of a link, and some also all that follows it. */
function repairAddress() {
  const [, page, link] = /^([^#?]*?\/)%23(mesh[^#]*)/i.exec(location.href) ?? [];
  if (!link) return;
  stages.keyWasSent = true;
  history.replaceState(null, '', `${page}#${/^mesh%3a/i.test(link) ? link.replace(/%(2[56bf]|3[adf])/gi, decodeURIComponent) : link}`);
}

try {
  repairAddress();
  const url = headUrl(parseLink(location.hash).zone);
  const response = fetch(url, { cache: 'no-store', redirect: 'error', signal: AbortSignal.timeout(TIMEOUT_MILLIS) });
  stages.head = { url, bytes: response.then(it => it.ok ? it.arrayBuffer() : undefined).catch(() => undefined) };
} catch {
  // The main script says what is wrong with the link.
}
