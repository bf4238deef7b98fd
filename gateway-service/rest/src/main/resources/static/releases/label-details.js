import { brief, date, plural, sentence, size } from '../format.js';
import { html } from '../libraries.js';
import { useOutcome } from '../polling.js';
import { Action } from '../ui/action.js';
import { KeyNeeded } from '../ui/closed-note.js';
import { showDialog } from '../ui/dialog.js';
import { Failure } from '../ui/failure.js';
import { Panel } from '../ui/panel.js';
import { SecretText } from '../ui/secret-text.js';
import { Approval } from './approvals.js';
import { showForm } from './dialog-form.js';
import { causeOf, History } from './history.js';
import { zoneOf } from './label-field.js';
import { PromoteForm, UndoForm } from './move-forms.js';
import { Servers } from './servers.js';
import { versionOf } from './version.js';

// A new revision reloads these details at once.
const POLL_MILLIS = 30_000;

/**
 * @param {string} name
 * @param {Api.Zone} zone
 */
const showLink = (name, { link }) => void showDialog(`The link for ${name}`, html`
  <p>On each server’s page, open Releases, press Follow, and enter <b>${name}</b> with this link.</p>
  <${SecretText} text=${link} noun="link" />
  <${KeyNeeded} noun="link" />
  <p class="quiet">Its holders can read all labels and files of the zone, and can read and send reports. They cannot publish.</p>`);

/** @param {{move: Api.LabelMove}} props */
const Outcome = ({ move: { name, revision, changed, zoneCreated, pruned, patchProblem } }) => html`
  <p class="note" role="status">
    ${name} ${changed ? 'now' : 'already'} names version ${versionOf(revision)}.
    ${zoneCreated && ' Its zone is new, so press Link and give the link to your servers.'}
    ${pruned > 0 && ` The node has deleted ${plural(pruned, 'older release')}.`}
  </p>
  ${patchProblem && html`<p class="note warn"><strong>Servers may have to download the whole release</strong>${sentence(patchProblem)}</p>`}`;

/** @param {{zone: Api.Zone}} props */
const ZoneWarnings = ({ zone: { undelivered, state, warnings } }) => html`
  ${undelivered && html`<p class="note warn">No other node has the latest change yet. Keep this node online, and it will keep trying.</p>`}
  ${state === 'waiting' && html`<p class="note warn">Servers will see the latest change only when a mirror has taken it.</p>`}
  ${warnings.map(warning => html`<p class="state warn quiet">${sentence(warning)}</p>`)}`;

/** @param {{revision: Api.Revision}} props */
function Figures({ revision: { version, capsuleId, bytes, cost } }) {
  const figures = [
    ['Version', html`<bdi>${version || brief(capsuleId)}</bdi>`],
    ['Size', size(bytes)],
    ['Update', cost?.updateBytes ? size(cost.updateBytes) : '–'],
    ['First download', cost ? size(cost.firstDownloadBytes) : '–'],
  ];
  return html`
    <dl class="figures">${figures.map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>
    ${cost && cost.firstDownloadBytes > bytes && html`<p class="quiet">Downloads are padded, so they can be larger than the release.</p>`}`;
}

/**
 * Each server chooses its own requirement, so the publisher can only see which ones her release meets.
 * @param {{capsuleId: string, approval?: Api.Approval}} props
 */
function Requirements({ capsuleId, approval }) {
  /** @type {{value?: Api.Capsule}} */
  const { value: capsule } = useOutcome(`capsules/${capsuleId}`, '', POLL_MILLIS);
  return html`
    ${approval && html`<${Approval} approval=${approval} />`}
    ${capsule?.proof?.name && html`<p class="state good">Its proof meets the requirement <code class="whole">${capsule.proof.name}</code></p>`}
    ${capsule && !capsule.proof && !approval && html`<p class="state quiet">This release has no approval or proof, so servers that require one will refuse it.</p>`}`;
}

/**
 * @param {object} props
 * @param {Api.Rollout} props.rollout
 * @param {Api.Rollout[]} props.rollouts
 * @param {Api.LabelMove} [props.move] is the move that the user has just made
 * @param {(move: Api.LabelMove) => void} props.onMoved
 */
export function LabelDetails({ rollout: { name, latest }, rollouts, move, onMoved }) {
  /** @type {{value?: Api.Zone}} */
  const { value: zone } = useOutcome(`zones/${zoneOf(name)}`);
  /** @type {{value?: Api.ReleaseHistory, error?: Error}} */
  const { value: history, error } = useOutcome(`rollouts/${name}/history`, JSON.stringify(latest), POLL_MILLIS);
  // The history is loaded after the label, so it may still lack the latest revision.
  const revisions = history?.revisions.at(-1)?.revision === latest.revision ? history.revisions : undefined;
  const before = revisions?.findLast(each => each.capsuleId !== latest.capsuleId);
  // Undoing an undo would bring back the release that the user has just rejected.
  const previous = latest.current ? latest.cause !== 'undo' && before : revisions && latest;

  /** @param {Api.Revision} revision */
  const undo = revision => showForm(`Go back to revision ${revision.revision}?`, html`
    <${UndoForm} name=${name} revision=${revision} revisions=${history?.revisions} onMoved=${onMoved} />`);
  const promote = () => showForm(`Promote ${name}`, html`<${PromoteForm} name=${name} revision=${latest} rollouts=${rollouts} onMoved=${onMoved} />`);
  const actions = html`
    ${zone && html`<${Action} label="Link" about="for ${name}" work=${() => showLink(name, zone)} />`}
    ${latest.current && html`<${Action} label="Promote…" about=${name} work=${promote} />`}
    ${previous && html`<${Action} label="Undo…" about=${name} work=${() => undo(previous)} />`}`;
  const hint = latest.current ? `${causeOf(latest)} on ${date(latest.atMillis)}${latest.visibility ? `; ${latest.visibility}` : ''}` : 'This label no longer names a release. Undo restores it.';
  return html`
    <${Panel} id="label" title=${name} hint=${hint} actions=${actions}>
      ${latest.current && move?.revision.revision === latest.revision && html`<${Outcome} move=${move} />`}
      ${latest.current && html`<${Figures} revision=${latest} />`}
      ${latest.current && revisions && html`
        <${Requirements} key=${latest.capsuleId} capsuleId=${latest.capsuleId} approval=${history?.approval} />`}
      ${zone && html`<${ZoneWarnings} zone=${zone} />`}
      <${Failure} error=${error} />
    <//>
    ${latest.current && html`<${Servers} name=${name} capsuleId=${latest.capsuleId} />`}
    ${history && html`<${History} history=${history} onUndo=${undo} />`}`;
}
