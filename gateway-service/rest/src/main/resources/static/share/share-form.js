import { Omissions } from '../files/omissions.js';
import { contentSize, sum } from '../format.js';
import { html, useMemo, useState } from '../libraries.js';
import { Field, NAME_INPUT } from '../ui/field.js';
import { useLostFocus } from '../ui/focus.js';
import { Item } from '../ui/item.js';
import { Progress } from '../ui/progress.js';
import { hasOnlyLabels } from './labels.js';
import { NameWarning } from './name-warning.js';
import { Replacement } from './replacement.js';
import { share } from './upload.js';

const DAY_SECONDS = 86_400;
const LIFETIMES = { '1 hour': 3600, '1 day': DAY_SECONDS, '7 days': 7 * DAY_SECONDS, '30 days': 30 * DAY_SECONDS, '90 days': 90 * DAY_SECONDS };

/** @typedef {{currentTarget: {value: string}}} Input */
/** @import { Options } from './replacement.js' */

/** @type {Options} */
export const DEFAULT_OPTIONS = { name: '', seconds: String(LIFETIMES['7 days']), force: false, overwrite: false };

/**
 * Shows what would be shared, takes the options, and uploads.
 * @param {object} props
 * @param {import('../files/selection.js').Selection} props.selection
 * @param {Api.Zone[]} props.zones
 * @param {ReturnType<typeof import('../ui/task.js').useTask>} props.task
 * @param {Options} props.options
 * @param {(change: Partial<Options>) => void} props.onChange
 * @param {() => void} props.onDiscard
 * @param {() => void} props.onIncludeSecrets
 * @param {(zone: Api.Zone, late: boolean) => void} props.onShared late says that the user has tried to cancel
 */
export function ShareForm({ selection, zones, task, options, onChange, onDiscard, onIncludeSecrets, onShared }) {
  const { title, single, entries, omitted } = selection;
  const { name, seconds, force, overwrite } = options;
  const [cancelling, setCancelling] = useState(false);
  const [sent, setSent] = useState(0);
  const button = useLostFocus();
  const bytes = useMemo(() => sum(entries.map(entry => entry.file?.size ?? 0)), [entries]);
  const named = zones.find(zone => zone.name === name.toLowerCase());
  const replaces = named !== undefined && named.state !== 'withdrawn' && !hasOnlyLabels(named);
  const detail = entries.length ? contentSize({ entries: entries.length, bytes }) : 'Nothing to share';
  const summary = html`<ul><${Item} icon=${single ? 'file' : 'folder'} title=${title} detail=${detail} /></ul>`;

  /** @param {SubmitEvent} event */
  function submit(event) {
    event.preventDefault();
    const guards = { force: String(force), overwrite: String(overwrite) };
    setSent(0);
    setCancelling(false);
    task.run(async signal => onShared(await share(selection, name ? { name, ...guards } : { seconds }, signal, setSent), signal.aborted));
  }

  function cancel() {
    setCancelling(true);
    task.cancel();
  }

  if (task.busy) {
    const step = sent < 1 ? { label: 'Encrypting', doneBytes: sent * bytes, totalBytes: bytes } : { label: 'Creating the link…' };
    return html`${summary}<${Progress} ...${cancelling ? { label: 'Cancelling…' } : { ...step, onCancel: cancel }} />`;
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
            <select value=${seconds} onChange=${(/** @type {Input} */ event) => onChange({ seconds: event.currentTarget.value })}>
              ${Object.entries(LIFETIMES).map(([label, value]) => html`<option value=${value}>${label}</option>`)}
            </select>`}
        </label>
        <${Field} label="Name, to update it later (optional)" name="name" value=${name} ...${NAME_INPUT}
          onInput=${(/** @type {Input} */ event) => onChange({ name: event.currentTarget.value, force: false, overwrite: false })} />
      </div>
      ${named && html`<${Replacement} zone=${named} replaces=${replaces} options=${options} onChange=${onChange} />`}
      <div class="buttons">
        <button class="primary" ref=${button} disabled=${entries.length === 0}>${replaces ? 'Replace files' : 'Create link'}</button>
        <button type="button" onClick=${onDiscard}>Discard</button>
      </div>
    </form>`;
}
