import { Omissions } from '../files/omissions.js';
import { contentSize, sum } from '../format.js';
import { html, useMemo, useState } from '../libraries.js';
import { Field, NAME_INPUT } from '../ui/field.js';
import { useLostFocus } from '../ui/focus.js';
import { Item } from '../ui/item.js';
import { Progress } from '../ui/progress.js';
import { NameWarning } from './name-warning.js';
import { Replacement } from './replacement.js';
import { share } from './upload.js';

const DAY_SECONDS = 86_400;
const LIFETIMES = { '1 hour': 3600, '1 day': DAY_SECONDS, '7 days': 7 * DAY_SECONDS, '30 days': 30 * DAY_SECONDS, '90 days': 90 * DAY_SECONDS };

/** @typedef {{currentTarget: {value: string}}} Input */

/**
 * Shows what would be shared, takes the options, and uploads.
 * @param {object} props
 * @param {import('../files/selection.js').Selection} props.selection
 * @param {Api.Zone[]} props.zones
 * @param {ReturnType<typeof import('../ui/task.js').useTask>} props.task
 * @param {() => void} props.onDiscard
 * @param {() => void} props.onIncludeSecrets
 * @param {(zone: Api.Zone) => void} props.onShared
 */
export function ShareForm({ selection, zones, task, onDiscard, onIncludeSecrets, onShared }) {
  const { title, single, entries, omitted } = selection;
  const [name, setName] = useState('');
  const [seconds, setSeconds] = useState(String(LIFETIMES['7 days']));
  const [sent, setSent] = useState(0);
  const button = useLostFocus();
  const bytes = useMemo(() => sum(entries.map(entry => entry.file?.size ?? 0)), [entries]);
  const named = zones.find(zone => zone.name === name.toLowerCase());
  const replaces = named !== undefined && named.state !== 'withdrawn';
  const detail = entries.length ? contentSize({ entries: entries.length, bytes }) : 'Nothing to share';
  const summary = html`<ul><${Item} icon=${single ? 'file' : 'folder'} title=${title} detail=${detail} /></ul>`;

  /** @param {SubmitEvent} event */
  function submit(event) {
    event.preventDefault();
    const form = new FormData(/** @type {HTMLFormElement} */ (event.currentTarget));
    const guards = { force: String(form.has('force')), overwrite: String(form.has('overwrite')) };
    setSent(0);
    task.run(async signal => onShared(await share(selection, name ? { name, ...guards } : { seconds }, signal, setSent)));
  }

  if (task.busy) {
    // Once all is sent, the node makes the link whatever the browser does.
    return html`${summary}${sent < 1
      ? html`<${Progress} label="Encrypting" doneBytes=${sent * bytes} totalBytes=${bytes} onCancel=${task.cancel} />`
      : html`<${Progress} label="Creating the link…" />`}`;
  }
  return html`
    ${summary}
    <${Omissions} omitted=${omitted} onIncludeSecrets=${onIncludeSecrets} />
    <${NameWarning} entries=${entries} />
    <form class="stack" onSubmit=${submit}>
      <div class="fields">
        <label class="field short">
          The link lasts
          ${name ? html`<select key="named" disabled><option>until withdrawn</option></select>` : html`
            <select value=${seconds} onChange=${(/** @type {Input} */ event) => setSeconds(event.currentTarget.value)}>
              ${Object.entries(LIFETIMES).map(([label, value]) => html`<option value=${value}>${label}</option>`)}
            </select>`}
        </label>
        <${Field} label="Name, to update it later (optional)" name="name" value=${name} ...${NAME_INPUT}
          onInput=${(/** @type {Input} */ event) => setName(event.currentTarget.value)} />
      </div>
      ${named && html`<${Replacement} name=${named.name} replaces=${replaces} />`}
      <div class="buttons">
        <button class="primary" ref=${button} disabled=${entries.length === 0}>${replaces ? 'Replace files' : 'Create link'}</button>
        <button type="button" onClick=${onDiscard}>Discard</button>
      </div>
    </form>`;
}
