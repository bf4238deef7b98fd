import { html } from '../libraries.js';
import { useAnswer } from '../polling.js';
import { Facts } from '../ui/facts.js';

const POLL_MILLIS = 60_000;

export function Settings() {
  const settings = useAnswer('settings', POLL_MILLIS)?.items ?? [];
  return html`
    <section>
      <details>
        <summary>Settings that were given</summary>
        <${Facts} id="settings" of=${Object.fromEntries(settings.map(({ key, value }) => [key, value]))} />
      </details>
    </section>`;
}
