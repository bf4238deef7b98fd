// The view lists the labels that this node publishes and follows, and shows one of them in full.
// Only that one's reports are collected, because each reading costs traffic in the mesh.

import { isAdmin } from '../api.js';
import { useDrop } from '../files/drop-area.js';
import { ago, brief } from '../format.js';
import { html, useLayoutEffect, useRef, useState } from '../libraries.js';
import { useAll, useAnswer } from '../polling.js';
import { Action } from '../ui/action.js';
import { List } from '../ui/list.js';
import { Panel } from '../ui/panel.js';
import { showForm } from './dialog-form.js';
import { FollowDetails, followState } from './follow-details.js';
import { FollowForm } from './follow-form.js';
import { outcomeOf } from './history.js';
import { LabelDetails } from './label-details.js';
import { zoneOf } from './label-field.js';
import { PublishForm } from './publish-form.js';

/** @typedef {{key: string, name: string, version?: string, detail: unknown}} Row */

const FIRST_ROWS = 8;
const NO_LABELS = 'This node has published no release.';
const HIDDEN_LABELS = 'The read-only token cannot see what this node publishes.';

/** @param {Api.Follow} follow */
const followKey = ({ name, jobId }) => `follow ${name} ${jobId ?? ''}`;

/** @param {Api.Revision} revision */
function labelDetail(revision) {
  const outcome = outcomeOf(revision);
  return html`Changed ${ago(revision.atMillis)}${outcome && outcome[0] !== 'good' && html` <span class="state ${outcome[0]}">${outcome[1]}</span>`}`;
}

/** @param {Api.Rollout} rollout */
const labelRow = ({ name, latest }) => latest.current
  ? { key: name, name, version: latest.version || brief(latest.capsuleId), detail: labelDetail(latest) }
  : { key: name, name, detail: 'Removed' };

/** @param {Api.Follow} follow */
function followRow(follow) {
  const [level, words] = followState(follow);
  const detail = html`<span class="state ${level}">${words}${follow.jobId && ' (folder)'}</span>`;
  return { key: followKey(follow), name: follow.name, version: follow.running?.version, detail };
}

/** @param {{rows?: Row[], empty: string, chosen?: string, onChoose: (key: string) => void}} props */
function Chooser({ rows, empty, chosen, onChoose }) {
  /** @param {Row} row */
  const row = ({ key, name, version, detail }) => html`
    <li key=${key}>
      <button type="button" class="row" aria-current=${key === chosen} onClick=${() => onChoose(key)}>
        <bdi class="title">${name}</bdi><bdi class="aside">${version}</bdi><span class="quiet">${detail}</span>
      </button>
    </li>`;
  return html`<${List} items=${rows} row=${row} first=${FIRST_ROWS} empty=${empty} />`;
}

const Introduction = () => html`
  <${Panel} title="Publish once, and all your servers switch">
    <ol class="steps">
      <li><b>Publish</b> a folder or a file under a label, such as <code>stable.shop</code>.</li>
      <li><b>Follow</b> that label on each server. It fetches and checks every release, and keeps the old one if a check fails.</li>
      <li><b>Watch</b> the servers switch, promote a release to another label, or undo it.</li>
    </ol>
  <//>`;

/** @param {{status: Api.Status, rollouts?: Api.Rollout[]}} props */
function Releases({ status, rollouts }) {
  const follows = useAnswer('follows')?.items.toSorted((a, b) => Number(b.state === 'failed') - Number(a.state === 'failed'));
  const [choice, setChoice] = useState(/** @type {{key?: string, move?: Api.LabelMove}} */ ({ key: history.state?.chosen }));
  const details = useRef(/** @type {HTMLElement | null} */ (null));
  const keys = rollouts && follows && [...rollouts.map(each => each.name), ...follows.map(followKey)];
  const chosen = keys?.find(key => key === choice.key) ?? keys?.[0];
  // The first label stays chosen when another one appears before it.
  useLayoutEffect(() => setChoice(before => before.key ? before : { key: chosen }), [chosen]);
  const rollout = rollouts?.find(each => each.name === chosen);
  const follow = follows?.find(each => followKey(each) === chosen);

  /** @type {(key: string, move?: Api.LabelMove) => void} */
  function choose(key, move) {
    setChoice({ key, move });
    // The browser keeps this state across a reload.
    history.replaceState({ chosen: key }, '');
    requestAnimationFrame(() => details.current?.firstElementChild?.scrollIntoView({ block: 'nearest' }));
  }
  const onMoved = (/** @type {Api.LabelMove} */ move) => choose(move.name, move);
  /** @param {import('../files/tree.js').TreeNode[]} [dropped] */
  const publish = dropped => showForm('Publish a release', html`
    <${PublishForm} name=${rollout?.name} rollouts=${rollouts} status=${status} dropped=${dropped} onMoved=${onMoved} />`);
  /** @param {string} [name] of the follow to change */
  const showFollow = name => showForm(name ? `Change the follow of ${name}` : 'Follow a label', html`
    <${FollowForm} name=${name} follows=${follows} rollouts=${rollouts} onFollowed=${(/** @type {Api.Follow} */ made) => choose(followKey(made))} />`);
  useDrop(keys && isAdmin() ? publish : undefined);

  return html`
    <div class="releases view">
      <div class="stack view choosers">
        <${Panel} id="labels" title="My labels" actions=${keys && html`<${Action} kind="primary" label="Publish…" work=${() => publish()} />`}>
          <${Chooser} rows=${rollouts?.map(labelRow)} empty=${isAdmin() ? NO_LABELS : HIDDEN_LABELS} chosen=${chosen} onChoose=${choose} />
        <//>
        <${Panel} id="follows" title="Following" actions=${keys && html`<${Action} label="Follow…" work=${() => showFollow()} />`}>
          <${Chooser} rows=${follows?.map(followRow)} empty="This node follows no label." chosen=${chosen} onChoose=${choose} />
        <//>
      </div>
      <div class="stack view" ref=${details}>
        ${rollout && html`<${LabelDetails} key=${chosen} rollout=${rollout} rollouts=${rollouts} move=${chosen === choice.key ? choice.move : undefined} onMoved=${onMoved} />`}
        ${follow && html`<${FollowDetails} key=${chosen} follow=${follow} follows=${follows} onChange=${() => showFollow(follow.name)} />`}
        ${keys?.length === 0 && html`<${Introduction} />`}
      </div>
    </div>`;
}

/** @param {{status: Api.Status}} props */
function WithOwnLabels({ status }) {
  const rollouts = useAll('rollouts')?.toSorted((a, b) =>
    Number(b.latest.current) - Number(a.latest.current) || zoneOf(a.name).localeCompare(zoneOf(b.name)));
  return html`<${Releases} status=${status} rollouts=${rollouts} />`;
}

/** @param {{status: Api.Status}} props */
export const ReleasesView = ({ status }) => isAdmin() ? html`<${WithOwnLabels} status=${status} />` : html`<${Releases} status=${status} rollouts=${[]} />`;
