import { send } from '../api.js';
import { html, useState } from '../libraries.js';
import { useAnswer } from '../polling.js';
import { Choice } from '../ui/choice.js';
import { Field } from '../ui/field.js';
import { PasteField } from '../ui/paste-field.js';
import { DialogForm } from './dialog-form.js';
import { LabelField, labelOf } from './label-field.js';

/** @typedef {Record<string, string | boolean>} Values has a text for each field, and a boolean for each checkbox */

/**
 * These checkboxes are under "More options". A rare one is shown only to a follow that has it, so that the user can keep or end it.
 * @type {{name: string, label: string, site?: boolean, permission?: boolean, rare?: boolean}[]}
 */
const CHOICES = [
  { name: 'clock', label: 'Let a web program read the real clock.', site: true, permission: true },
  { name: 'random', label: 'Give a web program real random numbers.', site: true, permission: true },
  { name: 'unconfined', label: 'Run a web program even without a sandbox.', site: true, permission: true, rare: true },
  { name: 'outside-links', label: 'Accept symbolic links that lead out of the release.', permission: true, rare: true },
  { name: 'atNode', label: 'Serve the site at this node’s own address.', site: true, rare: true },
  { name: 'direct', label: 'Fetch without relays.', rare: true },
  { name: 'live', label: 'Wait at a mirror for each change.', rare: true },
  { name: 'replica', label: 'Hold no rollout up when this server falls silent.', rare: true },
];

/** @param {string} listen is a port, with or without an address */
export const isPublicPort = listen => listen.includes(':') && !/^(localhost|127(\.\d+){3}|\[::1\]):/i.test(listen);

/**
 * Returns what the form shows for a follow with these options.
 * @param {Api.NewFollow} options
 * @returns {Values}
 */
export function valuesOf({ action = 'start', listen, probe, delay, reportAs, require, allow, listed, report, atNode, direct, live, replica }) {
  const texts = { action, link: '', listen, probe: probe === '/' ? '' : probe, delay, reportAs, require: require?.join(' ') };
  const flags = { report, atNode, direct, live, replica, listed: listed && action === 'start' };
  return Object.fromEntries([
    ...Object.entries(texts).map(([name, text]) => [name, text ?? '']),
    ...Object.entries(flags).map(([name, flag]) => [name, !!flag]),
    ...CHOICES.filter(each => each.permission).map(({ name }) => [name, !!allow?.split(',').includes(name)]),
  ]);
}

/**
 * The request has only what the form shows, and the form hides the fields that do not apply.
 * @param {Values} values
 * @param {Values} present are those of the follow that the request replaces
 */
export function followRequest(values, present) {
  const site = values.action === 'start';
  const chosen = CHOICES.filter(each => values[each.name] && (site || !each.site) && (values.report || each.name !== 'replica'));
  const names = ['action', 'link', 'delay', ...site ? ['listen', 'probe'] : [], ...values.report ? ['reportAs'] : []];
  const allow = chosen.filter(each => each.permission).map(each => each.name).join();
  const require = String(values.require).split(/\s+/).filter(Boolean);
  return {
    // The node keeps these two unless the request gives them.
    ...present.delay && { delay: '0s' },
    ...present.probe && site && { probe: '/' },
    ...Object.fromEntries([...names.map(name => [name, String(values[name]).trim()]), ['allow', allow]].filter(([, text]) => text)),
    ...Object.fromEntries(chosen.filter(each => !each.permission).map(each => [each.name, true])),
    require,
    dropRequire: require.length === 0 && !!present.require,
    report: !!values.report,
    // A hidden site cannot report, and the checkbox says what that choice reveals.
    listed: !site || !!(values.listed || values.report || values.atNode),
  };
}

/** @param {{values: Values, present: Values, bind: (name: string) => object}} props */
function MoreOptions({ values, present, bind }) {
  const site = values.action === 'start';
  const choices = CHOICES.filter(each => (site || !each.site) && (present[each.name] || !each.rare) && (values.report || each.name !== 'replica'));
  const used = ['delay', 'probe', 'reportAs', 'listed', ...CHOICES.map(each => each.name)].some(name => present[name]);
  return html`
    <details open=${used}>
      <summary>More options</summary>
      <div class="stack">
        <div class="fields">
          <${Field} label="Delay before each switch" placeholder="10m or 1m..10m" ...${bind('delay')} />
          ${site && html`<${Field} label="Path that must answer" placeholder="/" ...${bind('probe')} />`}
          ${values.report && html`<${Field} label="Name in reports" placeholder="the host name" ...${bind('reportAs')} />`}
        </div>
        ${site && !values.report && !values.atNode && html`
          <${Choice} label="Pass releases on to other servers." hint="Others can then see that this node has the site." ...${bind('listed')} />`}
        ${choices.map(({ name, label }) => html`<${Choice} key=${name} label=${label} ...${bind(name)} />`)}
      </div>
    </details>`;
}

/**
 * If the node follows the label already, each field shows the follow's present value until the user changes it.
 * @param {{name?: string, follows: Api.Follow[], rollouts: Api.Rollout[], onFollowed: (follow: Api.Follow) => void}} props
 */
export function FollowForm({ name = '', follows, rollouts, onFollowed }) {
  const [label, setLabel] = useState(name);
  const [typed, setTyped] = useState(/** @type {Values} */ ({}));
  const existing = (useAnswer('follows')?.items ?? follows).find(each => each.name === label && !each.jobId);
  const present = valuesOf(existing?.options ?? {});
  const values = { ...present, ...typed };
  const request = followRequest(values, present);
  const site = values.action === 'start';

  /** @param {string} field */
  function bind(field) {
    const property = typeof present[field] === 'boolean' ? 'checked' : 'value';
    /** @param {{currentTarget: HTMLInputElement}} event */
    const onInput = ({ currentTarget: { [property]: value } }) => setTyped(before => ({ ...before, [field]: value }));
    return { name: field, [property]: values[field], onInput };
  }

  /** @type {(fields: FormData, work: import('./dialog-form.js').Work) => Promise<string>} */
  async function follow(_, { commit }) {
    commit('Reading the label…');
    onFollowed(await send('PUT', `follows/${label}`, request));
    return existing ? `The follow of ${label} has its new options. Press Change to set others.` : `This node now follows ${label}. Press Stop to end that.`;
  }

  return html`
    <${DialogForm} label=${existing ? 'Save changes' : 'Follow'} work=${follow} onInput=${(/** @type {FormData} */ fields) => setLabel(labelOf(fields))}>
      <div class="fields">
        <${LabelField} initial=${name} readonly=${!!name} known=${rollouts.map(each => each.name)} />
        <${PasteField} required=${false} ...${bind('link')} placeholder=${existing ? 'unchanged' : 'mesh:…'}
          label=${existing ? 'Another link (optional)' : 'Link, unless the zone has a name here'} />
      </div>
      ${existing && !name && html`<p class="note">This node follows that label already. The fields that you have not changed show its present options.</p>`}
      <div class="fields">
        <${Field} tag="select" label="With each release" ...${bind('action')}>
          <option value="start">Serve it as a site</option>
          <option value="seed">Store it and offer it to others</option>
        <//>
        ${site && html`<${Field} label="HTTP port (optional)" placeholder="8080 or 0.0.0.0:8080" ...${bind('listen')} />`}
      </div>
      ${site && isPublicPort(String(values.listen).trim()) && html`
        <p class="note warn">Whoever reaches this port can read the site, and learns that this machine hosts it.</p>`}
      <div class="fields"><${Field} label="Required approval or proof (optional)" placeholder="approved:… or groth16:…" ...${bind('require')} /></div>
      ${request.dropRequire && html`<p class="note warn">This ends the follow’s requirement, so it will accept any release of the publisher.</p>`}
      <${Choice} label="Report progress to the publisher." ...${bind('report')}
        hint="All who have the link can read the reports${site ? ', and others can see that this node has the site' : ''}." />
      <${MoreOptions} values=${values} present=${present} bind=${bind} />
    <//>`;
}
