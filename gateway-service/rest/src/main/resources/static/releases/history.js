import { date, plural, size } from '../format.js';
import { html } from '../libraries.js';
import { Action } from '../ui/action.js';
import { Panel } from '../ui/panel.js';
import { Table } from '../ui/table.js';
import { versionOf } from './version.js';

/** @param {Api.Revision} revision */
export function causeOf({ cause, source }) {
  switch (cause) {
    case 'publish': return 'Published';
    case 'promote': return `Promoted from ${source}`;
    case 'undo': return `Restored from revision ${source}`;
    case 'set': return 'Set by its id';
    default: return 'Found in the zone';
  }
}

const LAG_MILLIS = 10 * 60_000;

/**
 * Returns the level and the words for the outcome of a revision, unless no server has reported on it.
 * @param {Pick<Api.Revision, 'outcome' | 'current' | 'atMillis'>} revision
 */
export function outcomeOf({ outcome, current, atMillis }) {
  switch (outcome) {
    case 'complete': return ['good', 'Complete'];
    case 'failed': return ['bad', 'Failed'];
    case 'unhealthy': return [current ? 'bad' : 'warn', 'Failed after completing'];
    case 'pending':
      if (!current) return ['idle', 'Not completed'];
      return Date.now() - atMillis > LAG_MILLIS ? ['warn', 'Lagging'] : ['active', 'Rolling out'];
    default: return undefined;
  }
}

/** @param {string[]} [outcome] */
const outcomeText = outcome => outcome && html`<p class="state quiet ${outcome[0]}">${outcome[1]}</p>`;

/** @param {{history: Api.ReleaseHistory, onUndo: (revision: Api.Revision) => void}} props */
export function History({ history: { revisions, retain }, onUndo }) {
  const current = revisions.find(each => each.current);
  /** @param {Api.Revision} each */
  const row = each => html`
    <tr key=${each.revision}>
      <td class="quiet" data-label="No.">${each.revision}</td>
      <td class="lead">${versionOf(each)}<p class="quiet">${causeOf(each)}${each.visibility && `; ${each.visibility}`}${!each.held && '; not stored here'}</p>${outcomeText(outcomeOf(each))}</td>
      <td>${date(each.atMillis)}</td>
      <td class="wide-only">${size(each.bytes)}</td>
      <td data-label="Update">${each.cost?.updateBytes ? size(each.cost.updateBytes) : '–'}</td>
      <td class="actions">
        ${each.current && html`<span class="badge">Current</span>`}
        ${each.capsuleId !== current?.capsuleId && html`<${Action} label="Go back" about="to revision ${each.revision}" work=${() => onUndo(each)} />`}
      </td>
    </tr>`;
  return html`
    <${Panel} id="release-history" title="History" hint="This node keeps ${retain ? `the last ${plural(retain, 'release')}` : 'every release'} of this label.">
      <${Table} id="revisions" label="Revisions" columns=${['No.', 'Version', 'Date', 'Size', 'Update', '']} items=${revisions.toReversed()} first=${8} row=${row} />
    <//>`;
}
