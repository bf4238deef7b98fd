import { isAdmin, send } from '../api.js';
import { FoundFiles } from '../get/found-files.js';
import { lookUp } from '../get/lookup.js';
import { OpenSite } from '../get/open-site.js';
import { html } from '../libraries.js';
import { useList } from '../polling.js';
import { Action } from '../ui/action.js';
import { AdminOnly } from '../ui/admin-only.js';
import { ConfirmedAction } from '../ui/confirmed-action.js';
import { showDialog } from '../ui/dialog.js';
import { Item } from '../ui/item.js';
import { List } from '../ui/list.js';
import { Panel } from '../ui/panel.js';
import { SecretText } from '../ui/secret-text.js';
import { followsBy } from './dependants.js';
import { NameForm } from './name-form.js';

/** @param {string} name */
async function removalConsequence(name) {
  const follows = await followsBy(name);
  return [
    'Your node forgets the name and its link. The files stay online, but you need the link to reach them again.',
    follows && `Your node follows ${follows} by this name, and may get no more releases without it.`,
  ];
}

/** @param {Api.Name} entry */
function row({ name, link }) {
  /** @param {AbortSignal} signal */
  const getFiles = async signal => void showDialog('Get files', html`<${FoundFiles} found=${await lookUp(name, signal)} />`);
  return html`
    <${Item} key=${name} icon="name" title=${name} detail=${html`<code>${link.slice(0, 13)}…</code>`}>
      <${OpenSite} target=${name} about=${name} />
      <${Action} label="Get" about=${name} work=${getFiles} />
      <${Action} label="Link" about="of ${name}" work=${() => void showDialog(name, html`<${SecretText} text=${link} noun="link" />`)} />
      <${ConfirmedAction} label="Remove" about=${name} work=${() => send('DELETE', `names/${name}`)}
        consequence=${() => removalConsequence(name)} />
    <//>`;
}

const Names = () => html`
  <div class="stack view">
    <${Panel} id="add-name" title="Name a link" hint="A name is a bookmark that only your node knows. It opens the newest version.">
      <${NameForm} />
    <//>
    <${Panel} id="my-names" title="My names">
      <${List} ...${useList('names')} row=${row} empty="No names yet. Add a friend’s link above, and open their site or files with one click." />
    <//>
  </div>`;

export const NamesView = () => html`<${isAdmin() ? Names : AdminOnly} />`;
