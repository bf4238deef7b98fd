import { send } from '../api.js';
import { html, useState } from '../libraries.js';
import { Choice } from '../ui/choice.js';
import { Field } from '../ui/field.js';
import { PasteField } from '../ui/paste-field.js';
import { DialogForm, textOf } from './dialog-form.js';
import { LabelField, labelOf } from './label-field.js';

/** @param {string} listen is a port, with or without an address */
export const isPublicPort = listen => listen.includes(':') && !/^(localhost|127(\.\d+){3}|\[::1\]):/i.test(listen);

/** @param {FormData} fields */
export function followRequest(fields) {
  const texts = ['action', 'link', 'listen', 'probe', 'delay', 'reportAs'].map(name => [name, textOf(fields, name)]);
  const report = fields.has('report');
  return {
    ...Object.fromEntries([...texts, ['allow', fields.getAll('allow').join()]].filter(([, text]) => text)),
    require: textOf(fields, 'require').split(/\s+/).filter(Boolean),
    report,
    // A hidden site cannot report, and the checkbox says what that choice reveals.
    listed: fields.has('listed') || (report && fields.get('action') === 'start'),
  };
}

/** @param {{site: boolean, reports: boolean}} props */
const MoreOptions = ({ site, reports }) => html`
  <details>
    <summary>More options</summary>
    <div class="stack">
      <div class="fields">
        <${Field} label="Delay before each switch" name="delay" placeholder="10m or 1m..10m" />
        ${site && html`<${Field} label="Path that must answer" name="probe" placeholder="/" />`}
        ${reports && html`<${Field} label="Name in reports" name="reportAs" placeholder="the host name" />`}
      </div>
      ${site && html`
        ${!reports && html`<${Choice} name="listed" label="Pass releases on to other servers." hint="Others can then see that this node has the site." />`}
        <${Choice} name="allow" value="clock" label="Let a web program read the real clock." />
        <${Choice} name="allow" value="random" label="Give a web program real random numbers." />`}
    </div>
  </details>`;

/** @param {{follows: Api.Follow[], rollouts: Api.Rollout[], onFollowed: (follow: Api.Follow) => void}} props */
export function FollowForm({ follows, rollouts, onFollowed }) {
  const [typed, setTyped] = useState(new FormData());
  const site = typed.get('action') !== 'seed';

  /** @type {(fields: FormData, work: import('./dialog-form.js').Work) => Promise<void>} */
  async function follow(fields, { signal, onStep }) {
    onStep({ label: 'Reading the label…' });
    onFollowed(await send('PUT', `follows/${labelOf(fields)}`, followRequest(fields), signal));
  }

  return html`
    <${DialogForm} label="Follow" work=${follow} onInput=${setTyped}>
      <div class="fields">
        <${LabelField} known=${rollouts.map(each => each.name)} />
        <${PasteField} label="Link, unless the zone has a name here" name="link" placeholder="mesh:…" required=${false} />
      </div>
      ${follows.some(each => each.name === labelOf(typed) && !each.jobId) && html`
        <p class="note warn">This node follows that label already. This form replaces its options, but keeps its requirement unless you enter another.</p>`}
      <div class="fields">
        <${Field} tag="select" label="With each release" name="action">
          <option value="start">Serve it as a site</option>
          <option value="seed">Store it and offer it to others</option>
        <//>
        ${site && html`<${Field} label="HTTP port (optional)" name="listen" placeholder="8080 or 0.0.0.0:8080" />`}
      </div>
      ${site && isPublicPort(textOf(typed, 'listen')) && html`
        <p class="note warn">Whoever reaches this port can read the site, and learns that this machine hosts it.</p>`}
      <div class="fields"><${Field} label="Required approval or proof (optional)" name="require" placeholder="approved:… or groth16:…" /></div>
      <${Choice} name="report" label="Report progress to the publisher."
        hint="All who have the link can read the reports${site ? ', and others can see that this node has the site' : ''}." />
      <${MoreOptions} site=${site} reports=${typed.has('report')} />
    <//>`;
}
